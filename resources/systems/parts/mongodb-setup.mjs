// Creates the accounts of `use: mongodb`, and its replica set. The server comes without a shell, so this script sends the
// few commands itself, as OP_MSG. Arguments: the port, and whether the server is a replica set.
import { connect } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'

const OP_MSG = 2013
const [port, isReplicaSet] = [Number(process.argv[2]), process.argv[3] === 'true']

const int32 = (number) => Buffer.from(new Int32Array([number]).buffer)
const text = (string) => Buffer.from(`${string}\0`)

/** Encodes an object or an array as BSON. Its values are strings, integers, arrays and objects. */
function bson(document) {
  const fields = Object.entries(document).flatMap(([name, value]) => {
    if (typeof value === 'string') return [Buffer.of(0x02), text(name), int32(text(value).length), text(value)]
    if (typeof value === 'number') return [Buffer.of(0x10), text(name), int32(value)]
    return [Buffer.of(Array.isArray(value) ? 0x04 : 0x03), text(name), bson(value)]
  })
  const body = Buffer.concat([...fields, Buffer.of(0)])
  return Buffer.concat([int32(body.length + 4), body])
}

/** Resolves with the bytes of the answer, one character for each. Exits with the server's message if it has an error. */
async function run(command, database = 'admin') {
  const body = Buffer.concat([...[1, 0, OP_MSG, 0].map(int32), Buffer.of(0), bson({ ...command, $db: database })])
  const socket = connect(port, '127.0.0.1')
  socket.write(Buffer.concat([int32(body.length + 4), body]))
  let bytes = Buffer.alloc(0)
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk])
    if (bytes.length >= 4 && bytes.length >= bytes.readInt32LE()) break
  }
  const answer = bytes.toString('latin1')
  const error = answer === '' ? 'no answer' : answer.split('errmsg\0')[1]?.slice(4).split('\0')[0]
  if (error === undefined || /already (exists|initialized)/.test(error)) return answer // since the first start
  console.error(`Error in ${Object.keys(command)[0]}: ${error}`)
  process.exit(1)
}

if (isReplicaSet) await run({ replSetInitiate: { _id: 'rs0', members: [{ _id: 0, host: `127.0.0.1:${port}` }] } })
while (!(await run({ hello: 1 })).includes('isWritablePrimary\0\x01')) await delay(20)

// A client looks for its user in the database of its URL, or with authSource in admin.
const created = new Set()
for (const line of process.env.ACCOUNTS.split('\n')) {
  const [, user, database, escaped] = /^(\S+) (\S+) (.*)$/s.exec(line)
  const password = JSON.parse(`"${escaped.replaceAll('"', '\\"')}"`)
  for (const source of password === '' ? [] : ['admin', database]) {
    if (created.has(`${source}.${user}`)) continue
    created.add(`${source}.${user}`)
    await run({ createUser: user, pwd: password, roles: [{ role: 'root', db: 'admin' }] }, source)
  }
}
