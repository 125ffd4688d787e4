/** How the files of the built page are stored. The build writes them so, and the app reads them. */
import { readFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { brotliDecompress } from 'node:zlib'

export const COMPRESSED_SUFFIX = '.br'

/** Whether a file is stored with Brotli, under its name and that suffix. Fonts and pictures are compressed already. */
export const isCompressed = (name: string): boolean => /\.(?:js|css)$/.test(name)

/** @param path without the suffix */
export const readPageFile = async (path: string): Promise<Buffer> =>
  isCompressed(path) ? promisify(brotliDecompress)(await readFile(path + COMPRESSED_SUFFIX)) : readFile(path)
