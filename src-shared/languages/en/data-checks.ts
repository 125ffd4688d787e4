/**
 * The checks of the data, by name. `summary` gets a check's value, and `change` its values in several runs, such as
 * "3 → 5". A check with a verdict also says what each verdict `means`, and what to do `next` after a violation.
 */
export const dataChecks = {
  lost_writes: {
    title: 'Lost acknowledged writes',
    help: 'acknowledged writes that were lost',
    summary: (value: string) => `lost writes: ${value}`,
    change: (values: string) => `${values} lost writes`,
  },
  linearizable: {
    title: 'Linearizable',
    help: 'whether the history is linearizable: ok, violated or unknown',
    summary: (value: string) => `linearizable: ${value}`,
    change: (values: string) => `linearizable ${values}`,
    means: {
      ok: 'All answers fit one order in which each operation takes effect between its start and its end.',
      violated: 'No such order exists: a client read or overwrote a value that was not there.',
      unknown: 'The check has no verdict.',
    },
    next: 'Open “Data consistency” first: clients read wrong values.',
  },
}
