/** Errors about stored runs, files of plans, and what the window asks of the engine. */
import { plural } from './grammar'

export const archive = {
  runs: {
    busy: 'Runs can’t be deleted while a run is measuring, because this would distort its result.',
    waitAndRetry: 'Wait until it ends, then try again.',
    unknown: (run: string, database: string) => `There is no run "${run}" in ${database}.`,
    listRuns: '`faultline runs` lists the recorded runs.',
    firstInProgress: (id: string) => `The first run of repeat ${id} is still in progress.`,
    wait: 'Wait until it ends.',
    inProgress: (run: string) => `Run ${run} is still in progress.`,
    openWith: (version: string) => `Open it with Faultline ${version}, which recorded it. Its records are kept.`,
    planRefused: (run: string, line: number, problem: string) =>
      `Run ${run} can't be opened: this version does not accept its plan (line ${line}: ${problem}).`,
    unknownRepeat: (repeat: string) => `There is no repeat ${repeat}.`,
  },

  window: {
    noForecast: 'There is no forecast during a run, which it would disturb.',
    waitForRun: 'Wait until the run ends.',
    runInProgress: 'A run is already in progress in this window.',
    waitOrStop: 'Wait until it ends, or stop it on the Live screen.',
    noRun: 'No run is in progress.',
    repeatOver: 'All runs of this repeat have ended.',
    openUnderRuns: 'Open it under Results.',
    planGone: (id: string) => `The plan “${id}” was deleted or can't be read.`,
    chooseAnother: 'Choose another plan.',
    noDrill: 'No drill is in progress.',
    faultsInDrill: 'Faults can’t be injected during a drill.',
    useActions: 'Use the actions of the drill.',
    planHasErrors: (count: number, problem: string) =>
      `The plan has ${plural(count, 'error')}. The first one: ${problem}`,
  },

  plans: {
    unreadable: (reason: string) => `The plan can't be read: ${reason}.`,
    fileIs: (file: string) => `The file is ${file}.`,
    changed: (file: string) => `${file} was changed by another program.`,
    saveElsewhere: 'Save it under another name, load the file again, or overwrite it.',
    outside: 'A file outside the data folder can’t be renamed here.',
    duplicate: 'Duplicate the plan, or rename the file in its folder.',
    notDeleted: (id: string) => `The plan ${id} is not among the deleted ones.`,
    unknown: (id: string) => `There is no plan "${id}".`,
    noSuchPlan: (text: string) => `There is no file and no plan "${text}".`,
    noSuchSystem: (text: string) => `There is no file and no system "${text}".`,
    listPlans: (near: string | null) =>
      `${near ? `Did you mean ${near}? ` : ''}\`faultline plans\` lists the plans that ship.`,
    systemsThatShip: (near: string | null, all: readonly string[]) =>
      `${near ? `Did you mean ${near}? ` : ''}These ship: ${all.join(', ')}.`,
  },
  labLocked: (dir: string) => `The new folder ${dir} is locked by another process.`,

  file: {
    atLine: (line: number, problem: string) => `line ${line}: ${problem}`,
    andMore: (first: string, count: number) => `${first} (and ${count} more; \`faultline plan check FILE\` lists them)`,
    notFile: 'it is a folder or a device, not a file',
    absent: 'it does not exist',
    isFolder: 'it is a folder',
    notFolder: 'it is not a folder',
    forbidden: 'you have no permission to read it',
    warning: (reference: string, line: number, problem: string) => `${reference}, line ${line}: ${problem}`,
    unreadableDescription: (reference: string, reason: string) =>
      `the description ${reference} can't be read: ${reason}`,
    undecodable: (problem: string, remedy: string | null) =>
      remedy === null ? `it ${problem}` : `it ${problem}. ${remedy.replace(/\.$/, '')}`,
    wrongDescription: (file: string, line: number, column: number, problem: string, more: number) =>
      `${file} has an error in line ${line}, column ${column}: ${problem}${more === 0 ? '' : ` (and ${more} more; \`faultline system try ${file}\` lists them)`}`,
  },
}
