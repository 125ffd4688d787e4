/** Compares the forms of answers, such as `{id:number,items:[{name:string}]}`, to find content that is missing. */

/** Returns the paths that have a value, such as `id` and `items[].name`. An empty list and null have none. */
export function pathsOf(shape: string): string[] {
  const paths: string[] = []
  const around: string[] = []
  let path = ''
  for (const [token, colon] of shape.matchAll(/[{}[\],|]|(?:"(?:[^"\\]|\\.)*"|[^{}[\],|:]+)(:)?/g)) {
    const parent = around.at(-1) ?? ''
    if (token === '{') around.push(path)
    else if (token === '[') around.push((path = `${path}[]`))
    else if (token === '}') path = around.pop() ?? ''
    else if (token === ']') path = around.pop()?.slice(0, -2) ?? ''
    else if (colon) path = `${parent}${parent && '.'}${token.slice(0, -1)}`
    else if (![',', '|', 'null', 'empty'].includes(token)) paths.push(path)
  }
  return [...new Set(paths)]
}

/** Returns the outermost of the usual paths that an answer lacks: `items`, not each field of an item. '' = the body. */
export function lackingIn(shape: string, usual: readonly string[]): string[] {
  const present = new Set(pathsOf(shape).flatMap(stepsTo))
  if (/^\{[^}]/.test(shape)) present.add('') // an object with keys is a body, also if none has a value
  const lacking = usual.flatMap((path) => stepsTo(path).find((step) => !present.has(step)) ?? [])
  return [...new Set(lacking)]
}

/** `a[].b` has the steps '', `a`, `a[]` and `a[].b`. */
const stepsTo = (path: string): string[] => [
  '',
  ...[...path.matchAll(/[.[]/g)].map(({ index }) => path.slice(0, index)),
  path,
]
