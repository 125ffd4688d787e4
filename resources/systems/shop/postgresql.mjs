/** A driver for PostgreSQL that knows simple queries, for a user without a password (manual: "Message Formats"). */
import { connections } from './connections.mjs'
import { workers } from './http.mjs'

const PROTOCOL = '\0\x03\0\0'

export const literal = (text) => `'${text.replaceAll("'", "''")}'`

/**
 * Returns a function that runs a query, and resolves with the first value of its result if it has one. Its
 * `transaction(work)` gives `work` such a function. If `work` fails, the connection is closed, and the server rolls back.
 */
export function postgresql(text, size, { timeoutMs = 1000 } = {}) {
  const url = new URL(text)
  const withConnection = workers(size)
  const send = connections('database', url, {
    timeoutMs,
    isWhole: (bytes) => messagesIn(bytes).has('Z'),
    greeting: framed('', `${PROTOCOL}user\0${url.username}\0database\0${url.pathname.slice(1)}\0\0`),
  })
  const transaction = (work) =>
    withConnection(() =>
      send.together(async (sendInTransaction) => {
        await run(sendInTransaction, 'BEGIN')
        const result = await work((sql) => run(sendInTransaction, sql))
        await run(sendInTransaction, 'COMMIT')
        return result
      }),
    )
  return Object.assign((sql) => withConnection(() => run(send, sql)), { transaction })
}

async function run(send, sql) {
  const messages = messagesIn(await send(framed('Q', `${sql}\0`)))
  if (messages.has('E')) throw new Error(`database: ${/\0M([^\0]*)/.exec(messages.get('E'))[1]}`)
  return messages.get('D')?.toString('utf8', 6) // after the number of columns, and the length of the only one
}

function framed(type, text) {
  const length = Buffer.alloc(4)
  length.writeInt32BE(4 + Buffer.byteLength(text))
  return Buffer.concat([Buffer.from(type), length, Buffer.from(text)])
}

/** Returns the content of the whole messages, by their type. */
function messagesIn(bytes) {
  const messages = new Map()
  for (let at = 0; at + 5 <= bytes.length;) {
    const end = at + 1 + bytes.readInt32BE(at + 1)
    if (end <= bytes.length) messages.set(String.fromCharCode(bytes[at]), bytes.subarray(at + 5, end))
    at = end
  }
  return messages
}
