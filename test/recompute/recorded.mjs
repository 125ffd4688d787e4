/** Unpacks the recorded runs of `runs/`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliDecompressSync } from 'node:zlib'

const here = (path) => fileURLToPath(new URL(path, import.meta.url))

/** names as in `plans/` */
export const recorded = readdirSync(here('runs')).map((file) => file.replace('.db.br', ''))

/** Writes the `faultline.db` with this run into `directory` and returns its path. */
export function unpack(name, directory, folder = 'runs') {
  const path = join(directory, `${name}.db`)
  writeFileSync(path, brotliDecompressSync(readFileSync(here(`${folder}/${name}.db.br`))))
  return path
}
