/**
 * Sends numbered lines to the store on one connection, waits for their echo as long as it takes, and connects again after
 * a close. It prints each change in what it sees, such as `saw silence`. Its own port answers every request.
 */
import { createServer } from 'node:http'
import { connect } from 'node:net'

const { PORT, STORE = 'store:7000' } = process.env
const [SEND_EVERY_MS, RETRY_AFTER_MS] = [20, 100]
/** Counted in lines and not in time, so that a caller which was held up itself sees no silence. */
const UNANSWERED_MAX = 50

let last
function see(what) {
  if (what !== last) process.stdout.write(`saw ${what}\n`)
  last = what
}

function call() {
  const [host, port] = STORE.split(':')
  let [owed, lines, unanswered, timer] = ['', 0, 0, null]
  const send = () => {
    const line = `${lines++}\n`
    owed += line
    socket.write(line)
    if (++unanswered > UNANSWERED_MAX) see('silence')
  }
  const socket = connect({ host, port, noDelay: true }, () => {
    see('a connection')
    timer = setInterval(send, SEND_EVERY_MS)
  })
  socket.setEncoding('latin1').on('data', (echo) => {
    see(owed.startsWith(echo) ? 'answers' : 'wrong answers')
    owed = owed.slice(echo.length)
    unanswered = 0
  })
  socket.on('error', ({ code }) => timer || see(code))
  socket.on('close', () => {
    if (timer) see('a close')
    clearInterval(timer)
    setTimeout(call, RETRY_AFTER_MS)
  })
}

call()
createServer((_, response) => response.end('ok')).listen(PORT ?? 80, PORT ? '127.0.0.1' : '0.0.0.0')
process.on('SIGTERM', () => process.exit(0))
