/** Reads as much of a GraphQL document as it takes to recognize it, and to name its operations. */

export interface GraphqlOperation {
  kind: 'query' | 'mutation' | 'subscription'
  /** null = it is anonymous */
  name: string | null
  /** its outermost fields, without their aliases */
  fields: string[]
}

const TOKEN =
  /#.*|"""[^]*?(?<!\\)"""|"[^"\\\n]*(?:\\.[^"\\\n]*)*"|\.\.\.(?:\s*on\b)?\s*\w*|@?[A-Za-z_]\w*(?:\s*:)?|[^\s,]/g
const NAME = /^[A-Za-z_]\w*$/
/** Fragments, directives and aliases. */
const NO_FIELD = /^(?:\.\.\.|@\w|\w+\s*:$)/
const KINDS = ['query', 'mutation', 'subscription'] as const

/** Returns the operations of a document. Another text has none, such as `query builder` or `{app="web"}`. */
export function graphqlOperations(document: string): GraphqlOperation[] {
  const operations: GraphqlOperation[] = []
  /** the words ahead of the outermost braces, such as `query Gene` */
  let words: string[] = []
  let fields: string[] = []
  let [braces, parentheses] = [0, 0]
  for (const [token] of document.matchAll(TOKEN)) {
    if (token === '(' || token === ')') parentheses += token === '(' ? 1 : -1
    else if (parentheses > 0 || token.startsWith('#') || NO_FIELD.test(token)) continue
    else if (braces === 0 && words.length === 0 && /^"./s.test(token)) continue // a description
    else if (token === '{') braces++
    else if (NAME.test(token)) (braces === 0 ? words : braces === 1 ? fields : []).push(token)
    else if (token !== '}' || braces === 0) return []
    else if (--braces === 0) {
      const [keyword = 'query', name = null] = words
      const kind = KINDS.find((one) => one === keyword)
      if (kind ? words.length > 2 : keyword !== 'fragment') return []
      if (kind) operations.push({ kind, name, fields })
      ;[words, fields] = [[], []]
    }
  }
  return braces === 0 && parentheses === 0 && words.length === 0 ? operations : []
}
