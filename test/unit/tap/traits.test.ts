/** Code above the readers of the tap asks for a trait of a protocol, so that a new protocol needs no change there. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { PROTOCOLS } from '@shared/protocols/protocols'

const ROOT = join(import.meta.dirname, '../../..')
const COMPARISON = new RegExp(String.raw`\b(?:speaks|protocol) [!=]== '(?:${PROTOCOLS.join('|')})'`)

/** These are about HTTP itself, or about a format that names it. */
const EXCEPTIONS = [
  'src-main/applications/trial/pages.ts', // asks a service for its web page
  'src-main/applications/trial/survey.ts', // finds out which services serve HTTP
  'src-main/export/chaos-mesh-http.ts', // HTTPChaos
  'src-main/export/target.ts', // the example address of a web service
  'src-main/store/earlier-calls.ts', // the records of earlier versions
  'src-shared/descriptions/compose/services.ts', // the web pages of a compose project
  'src-shared/run/figures/impact.ts', // `speaks` of a link in report.json
]

it('no code compares the name of a protocol', () => {
  const comparing = globSync('src-*/**/*.{ts,vue}', { cwd: ROOT }).filter((path) =>
    COMPARISON.test(readFileSync(join(ROOT, path), 'utf8')),
  )
  expect(comparing.filter((path) => !EXCEPTIONS.includes(path))).toEqual([])
})
