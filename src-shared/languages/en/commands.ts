/** What the verbs of the command line print, and why they refuse. */
import { plural } from './grammar'

export const commands = {
  report: (file: string) => `Report: ${file}`,
  internalError: (details: string) => `Internal error: ${details}`,
  pleaseReport: 'Please report this error with the text above, and the file that `faultline doctor --report` writes.',
  outputLost: (reason: string) => `the output could not be written: ${reason}`,
  freeSpace: 'Free some space, or write the output to another file.',
  parentEnded: 'the parent process ended',
  pdf: {
    needsElectron: (reason: string) => `A PDF report needs Electron. ${reason}`,
    printHtml: (remedy: string) => `${remedy}\nYou can also export HTML and print it in a browser.`,
  },
  trust: {
    question: 'Run them? [y/N]',
    notAccepted: (file: string) => `Nobody has accepted the commands of ${file} in its current version.`,
    notRun: (file: string) => `The commands of ${file} were not run.`,
    addTrust: 'Read the list above, then add --trust to run it.',
  },
  run: {
    swept: (kind: string, what: string) => `Cleaned up after an engine that was killed: ${kind} ${what}`,
    stopping: (reason: string) => `Stopping the run (${reason}) and cleaning up.`,
    continueRepeat: 'The same command continues the repeat.',
  },
  baseline: {
    written: (file: string) => `Saved baseline: ${file}`,
    notWritten: 'No baseline was saved. Run the same command to continue.',
  },
  check: {
    result: (verdict: 'ok' | 'violated' | 'unknown', operations: number, keys: number, seconds: string) =>
      `${verdict}: ${plural(operations, 'operation')} on ${plural(keys, 'key')}, checked in ${seconds} s`,
    isPlan: (file: string) => `${file} is a plan, and \`check\` reads a history of operations.`,
    checkPlan: (file: string) => `Check a plan with: faultline plan check ${file}`,
    notTimeLimit: (option: string, value: string) => `${option} ${value} is not a valid time limit.`,
    writeTimeLimit: 'Write it like 60s or 5m.',
  },
  clean: {
    undone: (kind: string, what: string) => `cleaned up: ${kind} ${what}`,
    failed: (kind: string, what: string, reason: string) => `failed: ${kind} ${what}: ${reason}`,
    nothing: 'There is nothing to clean up.',
    imagesUnchecked: (reason: string) => `${reason} Any images that Faultline has built are still there.`,
    imagesStay: 'No images were removed, because a run is in progress.',
  },
  compare: {
    added: (entry: string) => `Added to the plan for this comparison: ${entry}`,
    continue: 'The same command continues the comparison. Use --new to start over.',
  },
  doctor: {
    missing: 'missing',
    ready: 'Experiments can run on this computer.',
    notReady: 'Experiments can’t run on this computer yet. Fix the items marked with ✗.',
    noWindow: (reason: string) => `The window could not be opened: ${reason}`,
    openInTerminal: 'Start `faultline open` in a terminal to see all messages.',
    smokeOrReport: '--smoke and --report can’t be combined. Use one after the other.',
    wroteReport: (file: string) => `Wrote ${file}. Nothing was sent: read it, then attach it to your bug report.`,
  },
  drill: {
    level: (level: string) => `level ${level}`,
    upTo: (time: string) => `up to ${time}`,
    hint: 'Start one with `faultline drill NAME`. The window has the full version.',
    unknown: (name: string) => `There is no drill, file or run "${name}".`,
    areListed: '`faultline drill` lists the drills, and `faultline runs` the recorded runs.',
    takesSystem: (file: string) => `The drill’s description isn’t where its author had it, so it uses ${file}.`,
    measuring: (id: string, seed: number, time: string) =>
      `Measuring ${id} with seed ${seed}. This takes up to ${time}.`,
    /** @param unattended and `fixed` in user-seconds; null = the drill has no fix */
    measured: (unattended: number, fixed: number | null, visible: string, paged: string) =>
      `If nobody acts, users lose ${unattended} user-seconds${fixed === null ? '' : `; with the known remedy, ${fixed}`}. Time until the SLO is missed: ${visible}. Time until the first page: ${paged}.`,
    service: (name: string, nodes: number, system: string, rate: number) =>
      `${name}: ${nodes} nodes (${system}), ${rate} requests per second`,
    objective: (objective: string) => `Objective: ${objective}.`,
    whenOver: '`suspect` still changes your answer, and `done` shows the debrief.',
    earlierLines: (lines: number) => `(${plural(lines, 'earlier line')} left out; add a word to search all)`,
    good: (share: string) => `${share} good`,
    ok: 'OK',
    action: {
      failed: (name: string, reason: string) => `${name}: not possible: ${reason}`,
      on: (name: string, id: string) => `${name}: in effect. \`end ${id}\` ends it.`,
      running: (name: string) => `${name}: in progress.`,
      done: (name: string) => `${name}: done.`,
    },
    commands: {
      heading: 'Commands:',
      metrics: 'show the metrics of a node; WORD filters the lines, e.g. metrics n1 fsync',
      status: 'show the status of a node',
      log: 'show the log of a node',
      ready: 'say that you know what normal looks like; after a minute, the drill goes on without it',
      declare: 'declare an incident',
      suspect: (causes: readonly string[]) =>
        `say what is wrong, and where: ${causes.join(', ')}, or nothing. Join several causes with "and"`,
      actions: 'Actions:',
      end: 'end an action that is still in effect',
      hint: (points: number) => `get a hint, only after \`declare\`; costs ${points} points`,
      done: 'end the drill and read the debrief',
    },
    ofServices: {
      count: (services: number) => plural(services, 'service'),
      service: (name: string, nodes: readonly string[], links: readonly string[], rate: number) =>
        `${name}: ${rate} requests per second\nNodes: ${nodes.join(', ')}\nLinks: ${links.join(', ') || 'none'}`,
      changes: 'show the recent changes, and the settings',
      calls: 'show each request of the users, and the calls on each link',
      suspect: (causes: readonly string[]) =>
        `say what is wrong, and at which service, node or link: ${causes.join(', ')}, or nothing. Join several causes with "and"`,
      whichNode: (command: string, nodes: readonly string[]) =>
        `\`${command}\` needs one of these nodes: ${nodes.join(', ')}.`,
      notPlace: (word: string, places: readonly string[]) =>
        `"${word}" is not a service, node or link. Choose from ${places.join(', ')}.`,
    },
    whichNode: (command: string) => `Name a node, for example: ${command} n1`,
    notCommand: (word: string, commands: string) => `"${word}" is not a command.\n${commands}`,
    notCause: (word: string, near: string | null, causes: readonly string[]) =>
      `"${word}" is not a cause${near === null ? '.' : `: did you mean ${near}?`} The causes are ${causes.join(', ')}, and "nothing".`,
  },
  export: {
    noResult: (plan: string) =>
      `No stored run has exactly this plan, so the export lacks a result. To add one, run \`faultline run ${plan} --repeat 5\`, then export again.`,
    nothing: 'Nothing can be exported: no fault of this plan has a counterpart.',
    written: (faults: number, all: number, dir: string, files: readonly string[]) =>
      `Exported ${faults} of ${plural(all, 'fault')} to ${dir}: ${files.join(', ')}`,
    next: (target: string) => `Next: fill in ${target}, and export again.`,
    notUpLine: (file: string) => `${file} is not the line that \`faultline up\` prints.`,
    startCluster: 'Start a cluster with `faultline up > cluster.json`, without --direct.',
  },
  faults: {
    unknown: (name: string) => `Unknown fault "${name}".`,
    areListed: '`faultline faults` lists all faults.',
    hint: '`faultline faults NAME` shows the targets and parameters of a fault.',
    otherName: (typed: string, name: string) => `"${typed}" is called "${name}" in Faultline.`,
    everyday: (words: readonly string[]) => `Also known as: ${words.join(', ')}`,
    caution: (text: string) => `Caution: ${text}`,
    targets: {
      nodes: 'Targets: nodes',
      'nodes or links': 'Targets: nodes or links',
      groups: 'Targets: client groups',
      none: 'Targets: none',
    },
    parameters: 'Parameters:',
    optional: 'optional',
    kinds: {
      duration: 'duration',
      integer: 'integer',
      text: 'text',
      flag: 'true or false',
      choice: 'choice',
      size: 'size',
      rate: 'rate',
      throughput: 'throughput',
      percentage: 'percentage',
      factor: 'factor',
      map: 'map',
    },
  },
  gate: {
    notPercentage: (option: string, value: string) => `${option} ${value} is not a percentage like 50%.`,
    notNumeric: (option: string, name: string) => `${option}: "${name}" is not a numeric metric.`,
    notDifference: (option: string, value: string) => `${option}: "${value}" is not a valid difference.`,
    writeDifference: 'Write it in the unit of its metric, such as 5ms, 0.2%, 2/s or elections=2.',
    noBaseline: (path: string) => `There is no saved baseline ${path}.`,
    emptyFolder: (dir: string) => `${dir} has no saved baseline.`,
    saveBaseline: '`faultline baseline save plan.yaml --out baseline.json` writes one.',
  },
  handbook: {
    folders: { guides: 'Guides', reference: 'Reference', evidence: 'Evidence', contributors: 'For contributors' },
    noPage: (page: string) => `The handbook has no page "${page}".`,
    areListed: '`faultline handbook` lists the pages.',
  },
  judge: {
    noRequests: (file: string) => `${file} has no requests.`,
    relativeTimes: (file: string) =>
      `The times of ${file} don't count from 1970, so they can't be compared with those of the journal.`,
    useLoad: 'Record the history with `faultline load`.',
  },
  load: {
    start: (title: string, seconds: number, urls: readonly string[]) =>
      `${title}: sending ${seconds} s of load to ${urls.join(', ')}`,
    begins: 'The load begins.',
    progress: (ok: number, all: number) => `${ok} of ${all} requests succeeded`,
    savedSoFar: (requests: number, file: string) => `The ${requests} requests until then are in ${file}.`,
    notSent: (requests: number) => `${plural(requests, 'request')} could not be sent in time. Lower the rate.`,
    written: (requests: number, file: string, plan: string) =>
      `Wrote ${plural(requests, 'request')} to ${file}. Next, judge them with the journal of the faults:\n  faultline judge --plan ${plan} --history ${file} --journal journal.json`,
    wrongCount: (nodes: number, addresses: number) =>
      `The plan has ${plural(nodes, 'node')}, but ${addresses} addresses are given.`,
    oneForEach: 'Name one address for each node, or a single one for all.',
    notAddress: (url: string) => `${url} is not an address like http://host:2379.`,
    noPath: 'Write only the scheme, the host and the port. Paths belong to the requests of the description.',
    whichService: (word: string) => `${word} doesn't name a service that gets requests.`,
    noAddress: (service: string) => `Requests go to ${service}, which has no address.`,
    nameServices: (services: readonly string[]) =>
      `Name the service of each address: --to ${services.map((name) => `${name}=URL`).join(' ')}`,
    mixedSchemes: 'The addresses of a service must all use http, or all https.',
    noEncryption: 'Only named requests can use HTTPS. Use `kubectl port-forward`, for example.',
    /** @param code null = a signal ended it */
    commandFailed: (code: number | null, command: string) =>
      `The command ${code === null ? 'was killed' : `ended with code ${code}`}: ${command}`,
    incomplete: 'The history is incomplete. Repeat the experiment.',
    endedEarly:
      'The command has ended before the faults are due, so the load may end too early.\nUse one that waits for the experiment: for Chaos Mesh, `sh run.sh`.',
  },
  new: {
    written: (file: string) => `Wrote ${file}. Next:`,
    exists: (file: string) => `${file} already exists.`,
    nameFile: 'Name the new plan: `faultline new my-plan.yaml`.',
    otherName: 'Choose another name.',
    otherFile: (kind: string, file: string) => `Name another file, for example: faultline new --ci ${kind} ${file}`,
    includeFile: 'Write the jobs to another file, and include it: `faultline new --ci gitlab .gitlab/faultline.yml`.',
    setPackage: "Set FAULTLINE_PACKAGE in it to the URL of Faultline's package.",
    addPlans: 'Put plans into the folder faultline: `faultline new faultline/leader-crash.yaml` writes one.',
    include: (file: string) => `Add it to .gitlab-ci.yml: include: [{ local: ${file} }]`,
    pushGitHub: 'Push both to the main branch, which saves a baseline. Then pull requests are compared with it.',
    pushGitLab: 'Push them to the default branch, which saves a baseline. Then merge requests are compared with it.',
    buildImage: 'Build and run the image with the commands at the top of the file.',
  },
  open: {
    noDisplay: 'There is no display (DISPLAY and WAYLAND_DISPLAY are not set).',
    useDesktop: 'Start it in a desktop session. The command line needs no display: `faultline run quick`.',
  },
  plan: {
    valid: (file: string) => `${file}: valid`,
    validWithWarnings: (file: string) => `${file}: valid, with warnings`,
    alert: (slo: string, severity: 'page' | 'ticket', rule: string) => `The ${severity} for ${slo} (${rule})`,
    detects: (alert: string, time: string) => `${alert} fires after ${time} of full outage`,
    blind: (alert: string, reason: string) => `${alert} can't fire: ${reason}`,
    heading: (title: string, seed: number, seconds: number) => `${title} · seed ${seed} · ${seconds} s`,
  },
  plans: {
    kinds: {
      plan: 'Plans: faultline run NAME',
      comparison: 'Comparisons of settings: faultline compare NAME',
      scenario: 'Real incidents: faultline run NAME --variant bad, then --variant good',
      drill: 'Drills with a hidden fault: faultline drill NAME',
    },
    hint: 'These names work wherever a plan file does. `faultline new my-plan.yaml` starts a plan of your own.',
  },
  /** `faultline report` */
  reportFiles: {
    foreign: (file: string) => `${file} was written or changed by another program, and was not replaced.`,
    otherRun: (file: string) => `${file} belongs to another run and was not replaced.`,
  },
  runs: {
    none: 'There are no recorded runs yet. Start with: faultline run quick',
    noMatch: (all: number) =>
      all === 1 ? 'The only recorded run does not match.' : `None of the ${all} recorded runs match.`,
    figuresMissing: (runs: number) =>
      `The key figures of ${plural(runs, 'run')} from an earlier version are not calculated yet. Repeat the command to continue.`,
    recordsDeleted: '(records deleted)',
    deleted: (runs: readonly string[], freed: string) =>
      `Deleted ${runs.length === 1 ? `run ${runs[0]}` : `${runs.length} runs`} (${freed}).`,
    deletedRecords: (runs: readonly string[], freed: string) =>
      `Deleted the records of ${runs.length === 1 ? `run ${runs[0]}` : `${runs.length} runs`} (${freed}).`,
    unknown: (id: string) => `There is no run "${id}".`,
    areListed: '`faultline runs` lists the recorded runs.',
    noneNamed: 'The run to change is missing.',
    nameOne: 'Put its id after `runs`, or use --older-than with --delete. `faultline runs` lists the recorded runs.',
    notAge: (option: string, value: string) => `${option} ${value} is not a valid age.`,
    writeAge: 'Write a number and its unit, such as 30d, 2w or 12h.',
    tooLong: 'The note or a tag is too long, or there are too many tags.',
    limits: 'A note can have 2,000 characters, a tag 40, and a run can have 20 tags.',
  },
  scenarios: {
    skipped: (number: string, title: string, reason: string) => `– ${number} ${title} was skipped. ${reason}`,
    unreadable: (file: string, reason: string) => `Skipped ${file}: ${reason}`,
    unknown: (name: string) => `There is no scenario ${name}.`,
    known: (numbers: readonly string[]) =>
      `The scenarios are ${numbers.join(', ')}. Their names in \`faultline plans\` work too.`,
    noTable: (system: string) => `There is no recovery table for ${system}.`,
    notRecorded: (title: string) => `There is no completed run of the current plan "${title}".`,
    runOnce: 'Run it once without --recorded.',
    onlyList: (options: string[]) =>
      `Ignored ${options.join(', ')}: only \`scenarios run\` and \`scenarios recovery\` use ${options.length === 1 ? 'this option' : 'these options'}.`,
    keptFigures: 'The handbook keeps its figures where a run was invalid or ended early.',
  },
  show: {
    notJudgedAgain: 'This is the result as it was first reported. `--judge-again` checks it against the current rules.',
  },
  system: {
    start: (name: string, nodes: number) => `${name}: ${plural(nodes, 'node')}`,
    ok: '  ok',
    warning: ' WARN',
    failed: 'FAILED',
    details: {
      answer: 'answer',
      pattern: 'pattern',
      note: 'note',
      fix: 'fix',
    },
    works: 'The system works as described.',
    worksInPart: 'The system works as described, but not every fault will work on it: see the warnings.',
    fails: 'The system does not work as described yet.',
  },
  up: {
    otherSystem: (system: string) => `The plan's system is ${system}.`,
    omitSystem: 'Omit --system, or change `cluster.system` in the plan.',
    notCleaned: (step: string, reason: string | null) => `${step}: ${reason ?? 'failed'}`,
  },
}
