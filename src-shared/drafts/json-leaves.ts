/** Lists the strings and numbers in a text of JSON with their places, so that numbers keep their digits. */
import { jsonOf } from '../text'

export interface Leaf {
  /** keys, and indexes as numbers */
  path: (string | number)[]
  value: string
  isNumber: boolean
  /** where it is in the text, with its quotes */
  from: number
  to: number
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*|[{}[\],]/g
/** Each leaf has a copy of its path, so deeper ones are left out. */
const DEPTH_MAX = 20

/** Returns null if the text is not an object or an array in JSON. */
export function leavesOf(text: string): Leaf[] | null {
  if (!/^\s*[[{]/.test(text) || jsonOf(text) === null) return null
  const leaves: Leaf[] = []
  /** null = a key comes next */
  const path: (string | number | null)[] = []
  for (const { 0: token, index: from } of text.matchAll(TOKEN)) {
    const [last, isNumber] = [path.length - 1, token[0] !== '"']
    const step = path[last]
    if (token === '{' || token === '[') path.push(token === '[' ? 0 : null)
    else if (token === '}' || token === ']') path.pop()
    else if (token === ',') path[last] = typeof step === 'number' ? step + 1 : null
    else if (step === null) path[last] = JSON.parse(token) as string
    else if (path.length <= DEPTH_MAX) {
      const value = isNumber ? token : (JSON.parse(token) as string)
      leaves.push({ path: [...path] as Leaf['path'], value, isNumber, from, to: from + token.length })
    }
  }
  return leaves
}

/** Returns the keys that lead to a leaf, without the indexes. */
export const keysTo = ({ path }: Leaf): string[] => path.filter((step) => typeof step === 'string')
