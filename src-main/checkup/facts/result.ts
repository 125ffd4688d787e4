/** What follows from the facts of single requests: the weaknesses with their rows, the matrix, and the gaps. */
import type { CheckupRow } from '@shared/checkup/checkup'
import type { Matrix, NotExamined, Weakness } from '@shared/checkup/weaknesses'
import type { Report } from '@shared/run/report'
import type { Basis } from '../experiments/experiment'

export interface FactsResult {
  rows: CheckupRow[]
  weaknesses: Weakness[]
  notExamined: NotExamined[]
  matrix?: Matrix
  needs?: Record<string, string[]>
}

export function resultOfFacts({ timeouts }: Report, _basis: Basis): FactsResult {
  const notExamined = timeouts!.not_measured.map(({ link, sentence }): NotExamined =>
    link ? { kind: 'links', names: [link], sentence } : { kind: 'requests', names: [], sentence },
  )
  return { rows: [], weaknesses: [], notExamined }
}
