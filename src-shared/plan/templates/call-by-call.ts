/** The plan that breaks each call of each request of a system, and expects no finding. */
import { stringify } from 'yaml'
import { texts } from '../../languages'

/** @param system as a plan names it @param name of the system, for the title */
export const callByCallPlan = (system: string, name: string): string =>
  [
    'faultline: 1',
    `title: ${inLine(texts.callReport.title(name))}`,
    `cluster: ${inLine({ system })}`,
    'callByCall: {}',
    'expect:',
    '  - { metric: effects.findings, is: "== 0" }',
    '',
  ].join('\n')

const inLine = (value: unknown): string => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trimEnd()
