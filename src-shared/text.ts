/**
 * Decodes text files as people save them: in UTF-8, with or without a byte order mark, in UTF-16, or in an old encoding
 * of Windows.
 */
import { message } from './languages/message'
import type { Message } from './languages/text'

/** Returns the value of a JSON text; null if it isn't JSON. */
export function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** An object of JSON or YAML, in which any value can have a type that nobody expects. */
export type Fields = Record<string, unknown>

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export type DecodedText = { text: string } | { problem: Message; remedy: Message | null }

const NOT_TEXT: DecodedText = { problem: message.reading.notText, remedy: null }

/** Decodes a whole file. `problem` says what the file is, as the end of a sentence that begins with its name. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = encodingOf(bytes)
  if ('problem' in encoding) return encoding
  if (encoding.name === 'utf-8' && bytes.includes(0)) return NOT_TEXT
  const text = decoded(bytes, encoding.name) ?? (encoding.name === 'utf-8' ? fromWindows(bytes) : null)
  if (text === null)
    return { problem: message.reading.notIn(encoding.name.toUpperCase()), remedy: message.reading.saveAsUtf8 }
  if (text.includes('\0')) return NOT_TEXT
  return { text: text.includes('\n') ? text : text.replaceAll('\r', '\n') } // line ends of the classic Mac OS
}

/**
 * Determines the encoding by the first bytes of a file: a byte order mark, or the zero byte in the first character of
 * UTF-16.
 */
export function encodingOf(
  start: Uint8Array,
): { name: 'utf-8' | 'utf-16le' | 'utf-16be' } | { problem: Message; remedy: Message | null } {
  const [first, second] = start
  if (first === 0x1f && second === 0x8b) return { problem: message.reading.compressed, remedy: message.reading.gunzip }
  if (first === 0x50 && second === 0x4b) return { problem: message.reading.zip, remedy: message.reading.unpack }
  if ((first === 0xff && second === 0xfe) || (start.length > 1 && first !== 0 && second === 0))
    return { name: 'utf-16le' }
  if ((first === 0xfe && second === 0xff) || (start.length > 1 && first === 0 && second !== 0))
    return { name: 'utf-16be' }
  return { name: 'utf-8' }
}

function decoded(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** Punctuation of Windows-1252 below 0xA0. */
const PUNCTUATION: Readonly<Record<number, string>> = {
  0x80: '€',
  0x84: '„',
  0x85: '…',
  0x91: '‘',
  0x92: '’',
  0x93: '“',
  0x94: '”',
  0x95: '•',
  0x96: '–',
  0x97: '—',
}

/** Characters above 0xA0 that are the same in the encodings of Windows for western and central Europe. */
const COMMON = new Set('\u00A0¤¦§¨©«¬®°±´µ¶·¸»ÁÂÄÇÉËÍÎÓÔÖ×ÚÜÝßáâäçéëíîóôö÷úüý')

/**
 * Decodes Windows-1252, but only if no other common encoding is possible. The file doesn't say which one it has, and a
 * wrong one would silently change letters. In other alphabets, words consist mostly of bytes above 0x7F.
 *
 * @returns null if the text could have another encoding
 */
function fromWindows(bytes: Uint8Array): string | null {
  let text = ''
  for (const byte of bytes) {
    const character = byte < 0x80 ? String.fromCharCode(byte) : (PUNCTUATION[byte] ?? String.fromCharCode(byte))
    if (byte >= 0x80 && !Object.hasOwn(PUNCTUATION, byte) && !COMMON.has(character)) return null
    text += character
  }
  const words = text.match(/[A-Za-z]*[À-ÿ][A-Za-zÀ-ÿ]*/g) ?? []
  return words.every((word) => 2 * word.replace(/[^A-Za-z]/g, '').length >= word.length) ? text : null
}
