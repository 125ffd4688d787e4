// Texts in the encodings of other programs are decoded as a whole, or refused.
import { expect, it } from 'vitest'
import { decodeText } from '@shared/text'

const TEXT = 'title: Ausfall in Zürich – „Störung“\nhypothesis: 250µs genügen.\n'
const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le')
const WINDOWS: Record<string, number> = { '–': 0x96, '„': 0x84, '“': 0x93 }
const windows = (text: string): Buffer =>
  Buffer.from([...text].map((character) => WINDOWS[character] ?? character.charCodeAt(0)))

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16', utf16(TEXT)],
  ['UTF-16 in the other byte order', utf16(TEXT).swap16()],
  ['UTF-16 without a byte order mark', utf16(TEXT).subarray(2)],
  ['Windows-1252', windows(TEXT)],
  ['UTF-8 with the line ends of the classic Mac OS', Buffer.from(TEXT.replaceAll('\n', '\r'))],
])('decodes %s', (_name, bytes) => expect(decodeText(bytes)).toEqual({ text: TEXT }))

it.each([
  ['Cyrillic letters of Windows', Buffer.from([0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2]), 'is not in UTF-8'],
  ['letters that differ between countries', Buffer.from([0x50, 0xf8, 0xed, 0x6c, 0x69, 0x9a]), 'is not in UTF-8'],
  ['Japanese', Buffer.from([0x8f, 0xe1, 0x8a, 0x51]), 'is not in UTF-8'],
  ['half a character of UTF-16', utf16(TEXT).subarray(0, 9), 'is not in UTF-16LE'],
  ['a compressed file', Buffer.from([0x1f, 0x8b, 8, 0]), 'is compressed'],
  ['a program', Buffer.from([0x7f, 0x45, 0x4c, 0x46, 1, 1, 0, 0]), 'is not a text file'],
])('refuses %s', (_name, bytes, problem) => expect(decodeText(bytes)).toMatchObject({ problem }))
