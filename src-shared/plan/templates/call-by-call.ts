/** The plan that breaks each call of each request of a system, and expects no finding. */
import { stringify } from 'yaml'
import { texts } from '../../languages'

export const NO_FINDING = '{ metric: effects.findings, is: "== 0" }'

/** @param system as a plan names it @param name of the system, for the title */
export const callByCallPlan = (system: string, name: string): string =>
  [
    'faultline: 1',
    `title: ${inLine(texts.callReport.title(name))}`,
    `cluster: ${inLine({ system })}`,
    'callByCall: {}',
    'expect:',
    `  - ${NO_FINDING}`,
    '',
  ].join('\n')

const inLine = (value: unknown): string => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trimEnd()
