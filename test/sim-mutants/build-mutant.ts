/** Builds the simulator with a mutated core into one file. The source files stay as they are. */
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build, type Plugin } from 'vite'
import type * as Hunt from './hunt'
import type { Edit, Mutant } from './mutants'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** @throws if an edit does not apply, because there would be no mutant */
export async function buildMutant({ id, edits }: Pick<Mutant, 'id' | 'edits'>, outDir: string): Promise<typeof Hunt> {
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    resolve: { alias: { '@shared': join(root, 'src-shared') } },
    plugins: [mutate({ id, edits })],
    ssr: { noExternal: true }, // the folder of the result has no node_modules
    build: {
      ssr: join(root, 'test/sim-mutants/hunt.ts'),
      outDir,
      emptyOutDir: false,
      minify: false,
      rolldownOptions: { output: { entryFileNames: `${id}.mjs` } },
    },
  })
  return (await import(/* @vite-ignore */ pathToFileURL(join(outDir, `${id}.mjs`)).href)) as typeof Hunt
}

/** Applies the edits while files are loaded. The build fails if one of them does not apply. */
export function mutate({ id, edits }: Pick<Mutant, 'id' | 'edits'>): Plugin {
  const open = new Set<Edit>(edits)
  return {
    name: 'mutate',
    enforce: 'pre',
    transform(code, file) {
      let changed = code
      for (const one of edits) {
        if (!file.endsWith(`/src-main/${one.file}`)) continue
        if (changed.split(one.find).length !== 2)
          throw new Error(`mutant ${id}: "${one.find}" is not in ${one.file} exactly once`)
        changed = changed.replace(one.find, () => one.replace)
        open.delete(one)
      }
      return changed === code ? null : { code: changed, map: null }
    },
    buildEnd(error) {
      if (error !== undefined) return
      const [missed] = open
      if (missed !== undefined) throw new Error(`mutant ${id}: nothing loads ${missed.file}`)
    },
  }
}
