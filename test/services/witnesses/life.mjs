// Writes down when a program starts, and when and how it exits. The program's argument is the name of its service.
import { appendFileSync } from 'node:fs'

const service = process.argv[2]
const write = (note) => appendFileSync('lives.jsonl', `${JSON.stringify({ service, atMs: Date.now(), ...note })}\n`)

write({ event: 'start' })
process.on('exit', (code) => write({ event: 'exit', code }))
process.on('SIGTERM', () => process.exit(7))
