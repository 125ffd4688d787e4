/** A driver for Valkey that knows inline commands and single values. */
import { connections } from './connections.mjs'

/** a line, nothing, or a length and a value. BRPOP sends the name of its list before the value. */
const ANSWER = /^(?:[+:-].*|[$*]-1|(?:\*2\r\n.*\r\n.*\r\n)?\$\d+\r\n(.*))\r\n$/

/** Returns a function that sends a command, and resolves with its value if it has one. */
export function valkey(url, { name = 'cache', timeoutMs = 100 } = {}) {
  const send = connections(name, new URL(url), { timeoutMs, isWhole: (bytes) => ANSWER.test(bytes) })
  return async (...words) => {
    const answer = String(await send(`${words.map(encodeURIComponent).join(' ')}\r\n`))
    if (answer.startsWith('-')) throw new Error(`${name}: ${answer.slice(1).trim()}`)
    return ANSWER.exec(answer)[1]
  }
}
