import type { Problem } from '@shared/yaml/source'

/** Returns the problems without the warning about `mode: drop`, which states a limit of the lab and has no remedy. */
export const mistakesIn = (problems: readonly Problem[]): Problem[] =>
  problems.filter(
    ({ severity, message }) => severity !== 'warning' || !String(message).includes('no connect timeout is tested'),
  )
