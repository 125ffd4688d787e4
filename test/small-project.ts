/** A compose project of two containers, for tests that start it many times. `web` calls `pay`, whose name is in its code. */
import { BASE_IMAGE } from './container-engine/images.mjs'

/** @param path the only one at which `web` answers */
export const smallProject = (path = '/'): Record<string, string> => ({
  'compose.yaml': `name: kiosk
services:
  web:
    build: .
    command: node /app.mjs 8080
    ports: ["8080:8080"]
    environment: { TIMEOUT_MS: "2000" }
    depends_on: [pay]
  pay:
    build: .
    command: node /app.mjs 9090
`,
  Dockerfile: `FROM ${BASE_IMAGE}\nCOPY app.mjs /\n`,
  'app.mjs': `import { createServer } from 'node:http'

const port = Number(process.argv[2])
const pay = () => fetch('http://pay:9090/pay', { signal: AbortSignal.timeout(Number(process.env.TIMEOUT_MS)) })

async function statusOf(url) {
  if (port === 9090) return url === '/pay' ? 200 : 404
  if (url !== '${path}') return 404
  if (process.env.PAYING === 'off') return 200
  return pay().then(async (answer) => (await answer.text(), answer.status), () => 502)
}

process.on('SIGTERM', () => process.exit(0))
createServer(async ({ url }, response) => response.writeHead(await statusOf(url)).end('kiosk')).listen(port)
`,
})
