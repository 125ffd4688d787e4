// A service that writes down what it does, one JSON line each, into the file $DIARY. Its arguments are its name and its part:
//   back     answers every call
//   breaker  calls $BACK for each request. After a failed call, it makes none for $OPEN_MS
//   quitter  the same, but it exits with code 3 after a failed call
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'

const [name, part] = process.argv.slice(2)
const note = (did) => appendFileSync(process.env.DIARY, `${JSON.stringify({ name, did, at: Date.now() })}\n`)
let openUntil = 0

async function statusOfCall() {
  if (Date.now() < openUntil) return 503
  try {
    note('call')
    await (await fetch(`${process.env.BACK}/work`)).text()
    return 200
  } catch {
    if (part === 'quitter') {
      note('exit')
      process.exit(3)
    }
    openUntil = Date.now() + Number(process.env.OPEN_MS)
    return 503
  }
}

createServer(async ({ url }, response) => {
  if (part !== 'back' && url !== '/health') response.statusCode = await statusOfCall()
  response.end()
}).listen(process.env.PORT, '127.0.0.1', () => note('listen'))
