/**
 * Describes the columns of PostgreSQL's answer. A count and a sum of integers have the same type there, and an alias or a
 * view hides which of them it is. The plan of the statement shows it.
 */
import type pg from 'pg'
import type { Column } from '../../cluster/data'

/** A node of the plan that `EXPLAIN` returns. */
export interface QueryPlanNode {
  'Node Type': string
  /** the expressions of its columns */
  Output?: string[]
  Alias?: string
  Plans?: QueryPlanNode[]
  'Parent Relationship'?: string
}

export const EXPLAIN = 'explain (verbose, costs off, format json)'
/** With an index, the plan would show a lookup in place of `min` or `max`. */
export const WITHOUT_INDEXES = 'set local enable_indexscan = off; set local enable_indexonlyscan = off'

/** the ids of types */
export const BOOLEAN = 16
const BIT = 1560
const INTEGERS = [20, 21, 23]
const FRACTIONS = [700, 701, 1700]
const OF_VALUES = ['sum', 'min', 'max', 'avg']

/** Whether a plan can say more about this column than its type does. */
export const isNumeric = ({ dataTypeID: id }: pg.FieldDef): boolean => INTEGERS.includes(id) || FRACTIONS.includes(id)

/** @param plan null = there is none, so only the types and names tell */
export function resultColumns(fields: readonly pg.FieldDef[], plan: QueryPlanNode | null): Column[] {
  return fields.map((field, at) => {
    const { name, tableID, columnID, dataTypeID: id, dataTypeModifier } = field
    const isStored = tableID !== 0
    if (id === BOOLEAN || (id === BIT && dataTypeModifier === 1)) return { type: 'boolean', isStored }
    if (!isNumeric(field)) return { type: 'other', isStored }
    const output = plan?.Output?.[at] ?? ''
    const call = callOf((plan && isStored && behindView(plan, output, columnID)) || output)
    // Without an alias, the server names a column after its function, also through a cast.
    const made = call?.name ?? name
    if (call?.isOfColumn && OF_VALUES.includes(made)) return { type: 'total', isStored }
    if (!INTEGERS.includes(id) || OF_VALUES.includes(made)) return { type: 'number', isStored }
    return { type: made === 'count' ? 'count' : 'integer', isStored }
  })
}

/** Returns the expression for which an output such as `totals.n` stands; undefined = it names no view of the plan. */
function behindView(node: QueryPlanNode, output: string, columnID: number): string | undefined {
  const children = node.Plans ?? []
  if (node['Node Type'] === 'Subquery Scan' && output.replaceAll('"', '').startsWith(`${node.Alias}.`))
    return children.find((child) => child['Parent Relationship'] === 'Subquery')?.Output?.[columnID - 1]
  return children.map((child) => behindView(child, output, columnID)).find(Boolean)
}

/** Returns the function of an expression that is one call, perhaps with a cast or a filter; null = it is something else. */
function callOf(expression: string): { name: string; isOfColumn: boolean } | null {
  let text = expression.replace(/'[^']*'|"[^"]*"/g, 'x')
  const [, name, column] = /^\(*(\w+)\(([\w.]+\))?/.exec(text) ?? []
  if (name === undefined) return null
  // From the name on, each pair of parentheses becomes `#`.
  text = text.slice(text.indexOf(name))
  while (/\([^()]*\)/.test(text)) text = text.replace(/\([^()]*\)/g, '#')
  return /^\w+#(?: FILTER #)?(?:\)|::\w+)*$/.test(text) ? { name, isOfColumn: column !== undefined } : null
}
