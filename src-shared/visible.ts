/** Makes the text of a file safe to show, so that it can neither hide a part of itself nor control a terminal. */

/**
 * Control and format characters, which include those that reverse the direction of writing; all that is drawn as
 * nothing or as a space, except the space itself; and piles of accents, which cover the lines around them.
 */
const HIDDEN = /(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800\uFFFC]|(?<=\p{M}{2})\p{M}/gu

/** More would push what follows out of sight. */
const SPACES = / {41,}/g
const EMPTY_LINES = /\n(?: *\n){3,}/g

const NAMES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/** Returns the text as one line, with escapes such as `\r`, `\x1b` and `\u202e`. 500 spaces become `␣×500`. */
export const visible = (text: string): string =>
  text.replace(HIDDEN, escaped).replace(SPACES, (spaces) => ` ␣×${spaces.length} `)

/** The same for each line of a text. */
export const visibleLines = (text: string): string[] =>
  text
    .replace(EMPTY_LINES, (lines) => `\n\\n×${lines.split('\n').length - 2}\n`)
    .replace(/\n$/, '')
    .split('\n')
    .map(visible)

/** What a terminal obeys: control characters but tabs and line feeds, and those that reverse the direction of writing. */
export const CONTROLS = /(?![\t\n])[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu

/** Returns a text with escapes for its `CONTROLS`, and with its layout. CR LF counts as the end of a line. */
export const withoutControls = (text: string): string => text.replaceAll('\r\n', '\n').replace(CONTROLS, escaped)

function escaped(character: string): string {
  const code = character.codePointAt(0)!
  const hex = (digits: number): string => code.toString(16).padStart(digits, '0')
  return NAMES[character] ?? (code <= 0xff ? `\\x${hex(2)}` : code <= 0xffff ? `\\u${hex(4)}` : `\\u{${hex(0)}}`)
}
