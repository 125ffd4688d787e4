/** The plan that breaks each call of each request of a system, and expects no finding. */
import { stringify } from 'yaml'
import { texts } from '../../languages'

export const NO_FINDING = '{ metric: effects.findings, is: "== 0" }'

/** @param system as a plan names it @param name of the system, for the title */
export const callByCallPlan = (system: string, name: string): string =>
  oneAtATimePlan(system, texts.callReport.title(name), 'callByCall', NO_FINDING)

/** Returns a plan that has this section in place of a load. */
export const oneAtATimePlan = (
  system: string,
  title: string,
  section: string,
  expectation: string,
  values = {},
): string =>
  [
    'faultline: 1',
    `title: ${inLine(title)}`,
    `cluster: ${inLine({ system })}`,
    `${section}: ${inLine(values)}`,
    'expect:',
    `  - ${expectation}`,
    '',
  ].join('\n')

/** Writes a value as YAML in one line. */
export const inLine = (value: unknown): string => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trimEnd()
