// Writes the indexes of src-shared/languages, so that a new language or a new file of texts changes no other file.
import fs from 'node:fs'
import path from 'node:path'
import { inRoot } from './places.mjs'

/** Rewrites the indexes that are out of date. An installed package has no sources, and needs none. */
export function writeLanguageIndexes(folder = inRoot('src-shared', 'languages')) {
  if (!fs.existsSync(folder)) return
  for (const [name, text] of Object.entries(languageIndexes(folder))) {
    const file = path.join(folder, name)
    if (!fs.existsSync(file) || fs.readFileSync(file, 'utf8') !== text) fs.writeFileSync(file, text)
  }
}

/**
 * Returns the text of each index, by its path in the folder of the languages.
 * @param {string} folder
 * @returns {Record<string, string>}
 */
export function languageIndexes(folder) {
  const codes = foldersIn(folder)
  /** @param {string} what @param {string} from */
  const imports = (what, from) =>
    codes.map((code) => `import { ${what} as ${code} } from './${code}${from}'\n`).join('')
  return {
    'names.ts': `${header('The name of each language.')}${imports('name', '/name')}\nexport const names = { ${codes.join(', ')} }\n`,
    'all.ts': `${header('The texts of each language.')}${imports('texts', '')}import type { names } from './names'\n\nexport const all: Record<keyof typeof names, typeof en> = { ${codes.join(', ')} }\n`,
    ...Object.fromEntries(codes.flatMap((code) => catalogueIndexes(folder, code))),
  }
}

/**
 * Returns the indexes of a language or of a folder in it, and those of all folders below.
 * @param {string} languages
 * @param {string} folder such as `zh` or `zh/window`
 * @returns {[path: string, text: string][]}
 */
function catalogueIndexes(languages, folder) {
  const parts = partsIn(path.join(languages, folder))
  const imports = parts.map(({ from, names }) => `import { ${names.join(', ')} } from './${from}'\n`).join('')
  const names = parts.flatMap((part) => part.names).sort()
  const { head, declaration, spread } = shapeOf(folder)
  const entries = names.map((name) => `  ${spread}${name},\n`).join('')
  return [
    [`${folder}/index.ts`, `${head}${imports}\nexport const ${declaration} = {\n${entries}}\n`],
    ...foldersIn(path.join(languages, folder)).flatMap((name) => catalogueIndexes(languages, `${folder}/${name}`)),
  ]
}

/**
 * Returns what an index has before its imports, what it exports, and whether it merges its parts.
 * @param {string} folder
 */
function shapeOf(folder) {
  const name = path.basename(folder)
  const head = header('The texts of this folder.')
  if (folder === 'en') return { head, declaration: 'texts', spread: '' }
  if (folder === name)
    return { head: `${head}import type * as en from '../en'\n`, declaration: 'texts: typeof en.texts', spread: '' }
  // The texts that ship are looked up by their English form, so their files make one table.
  if (name === 'shipped') return { head, declaration: 'shipped: Readonly<Record<string, string>>', spread: '...' }
  return { head, declaration: camelCase(name), spread: '' }
}

/**
 * Returns what each file and folder adds to the catalogue: the constant that is named after it, such as `planChecks`
 * for `plan-checks.ts`. A file without that constant adds all its exported constants.
 * @param {string} folder
 */
function partsIn(folder) {
  const files = fs.readdirSync(folder).filter((file) => /^(?!index\.|name\.)[\w-]+\.(ts|mjs)$/.test(file))
  const ofFiles = files.map((file) => {
    const text = fs.readFileSync(path.join(folder, file), 'utf8')
    const exported = Array.from(text.matchAll(/^export const (\w+)/gm), (match) => String(match[1]))
    const own = camelCase(path.parse(file).name)
    return { from: file.replace(/\.ts$/, ''), names: exported.includes(own) ? [own] : exported.sort() }
  })
  const ofFolders = foldersIn(folder).map((name) => ({ from: name, names: [camelCase(name)] }))
  return [...ofFiles, ...ofFolders].filter(({ names }) => names.length > 0).sort((a, b) => (a.from < b.from ? -1 : 1))
}

/** @param {string} folder */
const foldersIn = (folder) =>
  fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort()

/** @param {string} name */
const camelCase = (name) => name.replace(/-(\w)/g, (_, letter) => letter.toUpperCase())

/** @param {string} what */
const header = (what) => `/** ${what} \`npm run build\` writes this file. */\n`
