/** Builds programs for tests that change the sources first, or that need a program of their own. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, type Plugin } from 'vite'

const root = fileURLToPath(new URL('../..', import.meta.url))
/** The entries of all programs that `faultline run` starts. */
export const RUN_ENTRIES = {
  cli: 'src-main/cli/main.ts',
  node: 'src-main/raft/node/main.ts',
  workload: 'src-main/load/main.ts',
  timer: 'src-main/load/timer-thread.ts',
  janitor: 'src-main/lab/janitor/main.ts',
  relay: 'src-main/tap/relay/main.ts',
  judge: 'src-main/judge/worker.ts',
}

/** Makes folder names unique: a test may build the same entries twice, with different changes. */
let builds = 0

/**
 * Builds each entry as `<dir>/<name>.js`; `remove` deletes the folder.
 * @param entries name → file, relative to the root of the checkout
 * @param plugins change the sources during the build
 */
export async function buildEntries(
  entries: Record<string, string>,
  plugins: Plugin[] = [],
): Promise<{ dir: string; remove(): void }> {
  const name = `${Object.keys(entries).join('-')}-${process.pid}-${++builds}`
  const dir = join(root, 'node_modules', '.cache', 'faultline-tests', name) // inside node_modules, so that the built files find their packages
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins,
    resolve: { alias: { '@shared': join(root, 'src-shared') } },
    ssr: { noExternal: ['zod'] },
    build: {
      outDir: dir,
      ssr: true,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(entries).map(([entry, file]) => [entry, join(root, file)])),
        output: { entryFileNames: '[name].js', chunkFileNames: 'chunks/[name]-[hash].js' },
      },
    },
  })
  return { dir, remove: () => rmSync(dir, { recursive: true, force: true }) }
}
