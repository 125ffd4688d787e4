// The failures of the set-up as messages, which the app can show in any language. `src-shared/languages/message.ts`
// makes all others, but it needs a build.
import { setup } from '../../src-shared/languages/en/setup.mjs'

/**
 * @typedef {import('../../src-shared/languages/text').Message} Message
 * @typedef {import('../../src-shared/languages/text').Text} Text
 */

class SetupMessage {
  /** @param {string} name @param {unknown[]} values @param {string} english */
  constructor(name, values, english) {
    Object.assign(this, { $message: `setup.${name}`, values, english })
  }

  toString() {
    return this.english
  }

  toJSON() {
    return this.english
  }
}

/** @type {typeof import('../../src-shared/languages/message').message.setup} */
export const message = Object.fromEntries(
  Object.entries(setup).map(([name, entry]) => [
    name,
    typeof entry === 'string'
      ? new SetupMessage(name, [], entry)
      : (...values) => new SetupMessage(name, values, entry(...values)),
  ]),
)
