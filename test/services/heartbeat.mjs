/**
 * A service in a container that prints when it starts, is warm and stops, and a numbered beat every 10 ms. Each line is
 * `WHAT LIFE NUMBER WALL_MS`; its lives are counted in a file that outlasts a restart. Variables say what else it does.
 */
import { appendFileSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { createServer } from 'node:http'

const { PORT, STOPS_ON, WARM_AFTER_MS, EXITS = '{}', GROWS } = process.env

appendFileSync('/tmp/lives', '.')
const life = readFileSync('/tmp/lives').length
let lines = 0
const say = (what) => writeSync(1, `${what} ${life} ${lines++} ${Date.now()}\n`)
const after = (ms, what, act) =>
  setTimeout(() => {
    say(what)
    act()
  }, Number(ms))

say('start')
setInterval(say, 10, 'beat')
if (PORT) createServer((_, response) => response.end('ok')).listen(Number(PORT))
if (STOPS_ON) process.on(STOPS_ON, () => after(0, 'stop', () => process.exit(0)))
rmSync('/tmp/warm', { force: true })
if (WARM_AFTER_MS) after(WARM_AFTER_MS, 'warm', () => writeFileSync('/tmp/warm', ''))
// by life: when it exits by itself
const exitMs = JSON.parse(EXITS)[life]
if (exitMs !== undefined) after(exitMs, 'exit', () => process.exit(3))
const kept = []
if (GROWS) setInterval(() => kept.push(Buffer.alloc(2 ** 24, 1)), 10)
