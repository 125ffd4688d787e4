// Lists the folders of src-shared/languages in two modules there, so that a new folder is all that a language needs.
import fs from 'node:fs'
import { inRoot } from './places.mjs'

/** Writes both modules if a folder was added or removed. An installed package has no sources, and needs none. */
export function listLanguages() {
  const folder = inRoot('src-shared', 'languages')
  if (!fs.existsSync(folder)) return
  const codes = fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort()
  /** @param {string} what @param {string} from */
  const imports = (what, from) =>
    codes.map((code) => `import { ${what} as ${code} } from './${code}${from}'\n`).join('')
  /** @param {string} what */
  const about = (what) => `/** ${what} \`npm run build\` writes this file from the folders here. */\n`
  write(
    'names.ts',
    `${about('The name of each language.')}${imports('name', '/name')}\nexport const names = { ${codes.join(', ')} }\n`,
  )
  write(
    'all.ts',
    `${about('The texts of each language.')}${imports('texts', '')}import type { names } from './names'\n\nexport const all: Record<keyof typeof names, typeof en> = { ${codes.join(', ')} }\n`,
  )

  /** @param {string} name @param {string} text */
  function write(name, text) {
    const file = inRoot('src-shared', 'languages', name)
    if (!fs.existsSync(file) || fs.readFileSync(file, 'utf8') !== text) fs.writeFileSync(file, text)
  }
}
