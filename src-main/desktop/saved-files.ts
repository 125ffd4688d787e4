/** Opens files that the window has saved. The page can name no other file. */
import { existsSync } from 'node:fs'
import { shell } from 'electron'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'

const say = message.shell.saved

export class SavedFiles {
  readonly #paths = new Set<string>()

  /** Remembers a file that was just written, and returns its path. */
  add(path: string): string {
    this.#paths.add(path)
    return path
  }

  /** Opens a file with its usual program, or shows it in the file manager. @throws FaultlineError */
  async show(path: string, what: 'file' | 'folder'): Promise<void> {
    if (!this.#paths.has(path)) throw new FaultlineError('usage', say.unknown(path), null)
    if (!existsSync(path)) throw new FaultlineError('missing', say.gone(path), say.saveAgain)
    if (what === 'folder') return shell.showItemInFolder(path)
    const reason = await shell.openPath(path)
    if (reason !== '') throw new FaultlineError('missing', say.cannotOpen(path, reason), say.useFolder)
  }
}
