import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readInPieces, readFileOrStdin } from '../../../src-main/cli/plan-file'
import { newFolder } from '../../folder'

const PLAN = 'faultline: 1\ntitle: Müde Knoten\n'
const folder = newFolder()

function read(bytes: Buffer | string): string {
  writeFileSync(join(folder, 'plan.yaml'), bytes)
  return readFileOrStdin(join(folder, 'plan.yaml'))
}

describe('a text file named on the command line', () => {
  it('may begin with a byte order mark', () => expect(read(`\uFEFF${PLAN}`)).toBe(PLAN))
  it('may have the line ends of the classic Mac OS', () => expect(read(PLAN.replaceAll('\n', '\r'))).toBe(PLAN))

  it('may be in UTF-16 or Windows-1252', () => {
    expect(read(Buffer.from(PLAN, 'utf16le'))).toBe(PLAN)
    expect(read(Buffer.from(PLAN, 'latin1'))).toBe(PLAN)
  })

  it('is refused if letters could be others', () =>
    expect(() => read(Buffer.from([0x50, 0xf8, 0xed, 0x6c, 0x69, 0x9a]))).toThrow(/is not in UTF-8\.$/))
})

describe('a file that is too long for one string', () => {
  it('is read in pieces, also where one ends within a character', () => {
    const text = `${'é'.repeat(700_000)}x${'é'.repeat(700_000)}`
    writeFileSync(join(folder, 'long'), text)
    expect([...readInPieces(join(folder, 'long'))].join('')).toBe(text)
  })

  it('may have the line ends of the classic Mac OS', () => {
    writeFileSync(join(folder, 'mac'), 'one\rtwo\r')
    expect([...readInPieces(join(folder, 'mac'))].join('')).toBe('one\ntwo\n')
  })
})
