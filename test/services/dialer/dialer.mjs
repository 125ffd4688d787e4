/**
 * Prints its timeouts. `/values` returns them, and `/files` how many starts each of its folders has seen. `/dial` begins to connect to
 * the store, `/dialed` says whether that has worked, and `/hang-up` gives it up.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect } from 'node:net'

const { PORT, HOST = '127.0.0.1', STORE = '', FOLDERS, PAY_WAIT, STOCK_TIMEOUT_MS } = process.env
const folders = FOLDERS?.split(' ') ?? []
for (const folder of folders) appendFileSync(`${folder}/starts`, '.')
process.stdout.write(`${STOCK_TIMEOUT_MS} ${PAY_WAIT}\n`)

let socket
const routes = {
  '/values': () => ({ PAY_WAIT, STOCK_TIMEOUT_MS }),
  '/files': () => ({
    ...Object.fromEntries(folders.map((folder) => [folder, readFileSync(`${folder}/starts`).length])),
    hasConfig: existsSync('/greeting'),
  }),
  '/dial'() {
    const [host, port] = STORE.split(':')
    socket = connect({ host, port }).on('error', () => undefined)
  },
  '/dialed': () => socket.readyState === 'open',
  '/hang-up': () => void socket.destroy(),
}
createServer(({ url }, response) => response.end(JSON.stringify(routes[url]?.() ?? null))).listen(PORT, HOST)
process.on('SIGTERM', () => process.exit(0))
