/** Says which statements of SQL and Redis begin or end a transaction. */

const STEPS = [
  ['begin', /^(BEGIN|START TRANSACTION|MULTI)\b/i],
  ['commit', /^(COMMIT|END|EXEC)\b/i],
  ['rollback', /^(ROLLBACK(?! TO)|ABORT|DISCARD)\b/i],
] as const

export type TransactionStep = (typeof STEPS)[number][0]

/** Returns what a statement does to its transaction; undefined = it neither begins nor ends one. */
export const transactionStepOf = (statement: string): TransactionStep | undefined =>
  STEPS.find(([, pattern]) => pattern.test(statement))?.[0]
