/** Scenarios and their results. */

export const scenarios = {
  figure: (metric: string, observed: string, expected: string, isMissed: boolean) =>
    `${metric} ${observed} (${expected}${isMissed ? ', not met' : ''})`,
  variantMissing: (name: string) => `the variant "${name}" is missing`,
}
