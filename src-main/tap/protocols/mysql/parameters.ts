/**
 * Steps over the parameters in a command, without reading their values: the attributes before the text of a query, and
 * the types with which a prepared statement is executed.
 */
import { PayloadReader, FULL_FRAME, HEADER_BYTES } from './packets'

/** the sizes of binary values by their type. All others begin with their length */
const VALUE_BYTES: Record<number, number> = { 1: 1, 2: 2, 3: 4, 4: 4, 5: 8, 6: 0, 8: 8, 9: 4, 13: 2 }
/** the command, the id of the statement, flags, and a count of iterations */
const EXECUTE_BYTES = 10

/** Returns where the text of a COM_QUERY with attributes begins; null = beyond these bytes. */
export function textAfterAttributes(start: Buffer): number | null {
  const fields = new PayloadReader(start, 1)
  const count = fields.encoded()
  fields.encoded() // the number of sets, which is always 1
  if (count > 0) {
    const nullsAt = fields.at
    const types = typesIn(fields.skip(Math.ceil(count / 8) + 1), count, true)
    for (const [index, type] of types.entries()) {
      const isNull = (start[nullsAt + (index >> 3)]! >> (index & 7)) & 1
      if (!isNull) fields.skip(VALUE_BYTES[type] ?? fields.encoded())
    }
  }
  return fields.isWithin ? fields.at : null
}

/** Where a COM_STMT_EXECUTE has the types of its parameters, or would have them. A flag stands before them. */
export interface TypesPlace {
  at: number
  /** null = they are those of the previous execution */
  types: Buffer | null
}

/**
 * Returns the place of the types; null = they reach beyond these bytes.
 *
 * @param hasAttributes the caller states the number of parameters, and gives each a name
 */
export function typesPlaceIn(start: Buffer, parameterCount: number, hasAttributes: boolean): TypesPlace | null {
  const fields = new PayloadReader(start, EXECUTE_BYTES)
  const count = hasAttributes ? fields.encoded() : parameterCount
  const hasTypes = fields.skip(Math.ceil(count / 8)).fixed(1) !== 0
  const { at } = fields
  if (hasTypes) typesIn(fields, count, hasAttributes)
  return fields.isWithin ? { at, types: hasTypes ? start.subarray(at, fields.at) : null } : null
}

/** Whether a packet still fits into one frame with these types. */
export const hasRoomFor = (length: number, types: Buffer): boolean => length + types.length < FULL_FRAME

/** Returns the start of an execution, with its header, into which the types are put at their place. */
export function withTypes(start: Buffer, at: number, types: Buffer): Buffer {
  const cut = HEADER_BYTES + at
  const rewritten = Buffer.concat([start.subarray(0, cut), types, start.subarray(cut)])
  rewritten.writeUIntLE(start.readUIntLE(0, 3) + types.length, 0, 3)
  rewritten[cut - 1] = 1
  return rewritten
}

function typesIn(fields: PayloadReader, count: number, hasNames: boolean): number[] {
  const types: number[] = []
  while (types.length < count && fields.isWithin) {
    types.push(fields.fixed(2) & 0xff)
    if (hasNames) fields.skip(fields.encoded())
  }
  return types
}
