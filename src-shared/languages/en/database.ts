/** Errors of the database file, and what is said when it is updated. */

export const database = {
  doing: {
    creatingStudy: 'creating a repeat or comparison',
    savingStudy: 'saving a repeat or comparison',
    readingStudies: 'reading repeats and comparisons',
    deletingStudy: 'deleting a repeat or comparison',
    storingTrial: 'storing a trial',
    markingBlock: 'marking a block',
    storingElections: 'storing elections',
    storingRun: 'storing a run',
    savingPostmortem: 'saving a postmortem',
    savingNote: 'saving a note',
    storingRecords: 'storing records',
    readingTraces: 'reading traces',
    listingRuns: 'listing runs',
    savingFigures: 'saving key figures',
    deletingRecords: 'deleting records',
    freeingSpace: 'freeing space',
    creatingRun: 'creating a run',
    savingPlan: 'saving a plan',
    closingRun: 'closing a run',
    savingResult: 'saving a result',
    readingResult: 'reading a result',
    findingRun: 'finding a run',
    readingRun: 'reading a run',
    deletingRun: 'deleting a run',
    readingHistory: 'reading a history',
    opening: 'opening',
  },
  damaged: (path: string, doing: string, reason: string) =>
    `${path}: ${doing}: the file is damaged or not a database (${reason})`,
  moveAway: (path: string) =>
    `Move ${path} and its -wal and -shm files to another folder. Faultline creates a new database at the next start. Saved reports are not affected.`,
  locked: (path: string, doing: string) =>
    `${path}: ${doing}: another process kept the database locked for more than 5 s`,
  closeOthers: 'Close other programs that use the file, then try again.',
  full: (path: string, doing: string) => `${path}: ${doing}: the disk is full`,
  freeSpace: 'Free some space, then try again.',
  checkFolder: 'Check that the folder exists and is writable, or set FAULTLINE_DATA to another folder.',
  setFolder: 'Set FAULTLINE_DATA to a folder that is writable.',
  useNewer: 'Use the newer version, or set FAULTLINE_DATA to another folder.',
  noFolder: (path: string, reason: string) => `${path}: creating its folder: ${reason}`,
  newer: (path: string, version: number, supported: number) =>
    `${path} was written by a newer version of Faultline (schema ${version}; this version supports up to ${supported})`,
  useNewerOrCopy: (path: string, copy: string, name: string) =>
    `Use the newer version, or return to the state before the update: quit Faultline, move ${path} and its -wal and -shm files to another folder, and rename ${copy} to ${name}.`,
  noSpaceForCopy: 'there is not enough free space',
  copying: (size: string) =>
    `Copying the database (${size}) before it is updated for this version of Faultline. This happens once.`,
  noCopy: (why: string) => `No copy was made: ${why}.`,
  copyKept: (copy: string, copyDays: number) =>
    `A copy from before is in ${copy}. It is deleted after ${copyDays} days of use.`,
  updated: (copy: string) => `The database was updated for this version of Faultline. ${copy}`,
  unusable: (path: string, doing: string, reason: string) => `${path}: ${doing}: ${reason}`,
}
