/** The power cut: its help, what it has dropped, and why it can't be simulated. */
import { plural } from './grammar'

export const powerCut = {
  help: 'kills the node process, discards the data in its folder that has not reached the disk, and restarts it when the fault ends, or earlier',
  everyday: ['power cut', 'pull the plug', 'missing fsync'],
  caution:
    'Needs Linux and ext4. A run without lost writes is no proof of safety: unsynced overwrites, file names and the rest of a synced block survive here, but may not survive a real power cut',
  restart: 'time from the kill to the restart; default: the whole fault',
  dropped: (who: string, bytes: number) =>
    `${who} lost power; ${bytes === 0 ? 'no unsynced data was found, so this was a plain crash' : `${plural(bytes, 'unsynced byte was', 'unsynced bytes were')} dropped`}`,
  summary: (cuts: number, bytes: number, hasLoss: boolean) =>
    `${cuts === 1 ? 'The power cut' : `The ${cuts} power cuts`} dropped ${plural(bytes, 'unsynced byte')}.${hasLoss ? '' : ' A run without lost writes is no proof of safety: a real power cut can take more, such as unsynced overwrites and file names.'}`,
  plainCrash: (cuts: number) =>
    `${cuts === 1 ? 'The power cut found no unsynced data to discard, so it was a plain crash' : `The ${cuts} power cuts found no unsynced data to discard, so they were plain crashes`}. A real power cut can take more, such as unsynced overwrites and data outside the node’s folder.`,
  flushed:
    'another program or the kernel flushed the disk just before the cut, which also saved data that was never synced',
  afterFlush: 'Run it again while no other program calls sync or writes much data to this disk.',
  droppedLabel: 'Unsynced bytes dropped',
  running: (node: string) => `${node} was started again before its unsynced data could be dropped`,
  notOurs: (service: string) => `Faultline didn’t start ${service}, so it can’t cut its power.`,
  notExported: 'only Faultline can discard the unsynced data of a node; a crash would keep it',
  refusal: {
    notLinux:
      'A power cut can only be simulated on Linux with ext4. Use the fault crash here, which keeps unsynced data.',
    notExt4: (folder: string) =>
      `A power cut can only be simulated on ext4, and ${folder} is on another file system. Set FAULTLINE_DATA to a folder on ext4.`,
    notDelayed: (folder: string) =>
      `A power cut can’t be simulated in ${folder}: its file system doesn’t show which data is unsynced. Set FAULTLINE_DATA to a folder on ext4 with the default mount options.`,
    noFilefrag: 'A power cut needs the program filefrag, which was not found. Install the package e2fsprogs.',
    failed: (folder: string, reason: string) => `A power cut can’t be simulated in ${folder}: ${reason}`,
    notPrepared: 'This run was not prepared for a power cut. Add the fault to the plan, or use the playground.',
  },
}
