/** Locations on disk: the data folder with its database and reports, the built entry files, and `resources/`. */
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

export interface DataFolder {
  root: string
  /** the database; only engines open it */
  database: string
  /** one folder per running engine */
  labs: string
  /** one folder per run: report.json, report.html, history.jsonl */
  runs: string
}

export function dataFolder(env: NodeJS.ProcessEnv = process.env): DataFolder {
  const root = resolve(env.FAULTLINE_DATA || platformFolder(env))
  return { root, database: join(root, 'faultline.db'), labs: join(root, 'labs'), runs: join(root, 'runs') }
}

function platformFolder(env: NodeJS.ProcessEnv): string {
  const home = env.HOME || homedir()
  switch (process.platform) {
    case 'darwin':
      return join(home, 'Library', 'Application Support', 'faultline')
    case 'win32':
      return join(env.APPDATA || join(home, 'AppData', 'Roaming'), 'faultline')
    default:
      return join(env.XDG_DATA_HOME || join(home, '.local', 'share'), 'faultline')
  }
}

/** The built files that run as processes of their own. */
export type EntryFile =
  | 'node'
  | 'workload'
  | 'janitor'
  | 'burner'
  | 'judge'
  | 'links'
  | 'router'
  | 'relay'
  | 'bridge'
  | 'https'
  | 'canned'

const here = dirname(fileURLToPath(import.meta.url))
const built = basename(here) === 'chunks' ? dirname(here) : here // the bundler puts shared code into out/main/chunks

export function entryPath(entry: EntryFile): string {
  return join(built, `${entry}.js`)
}

/** Returns a path in `resources/`, which is next to `out/`. */
export function resourcePath(...parts: string[]): string {
  return join(dirname(dirname(built)), 'resources', ...parts)
}
