/** Texts of the window around the screens. */
export const app = {
  name: 'Faultline',
  nav: {
    label: 'Screens',
    home: 'Home',
    systems: 'Systems',
    plans: 'Experiments',
    live: 'Live',
    runs: 'Results',
    checkup: 'Check-up',
    compare: 'Compare',
    scenarios: 'Real incidents',
    drills: 'Drills',
    faults: 'Fault catalogue',
    settings: 'Settings',
    handbook: 'Help',
    running: 'a run is in progress',
  },
  engine: {
    running: 'Engine running',
    stopping: 'Engine stopping',
    gone: 'Engine stopped',
    goneTitle: 'The engine has stopped',
    goneSignal: (pid: number, signal: string) => `The engine process ${pid} was killed unexpectedly (${signal}).`,
    goneCode: (pid: number, code: number | null) =>
      `The engine process ${pid} exited unexpectedly with code ${code ?? '–'}.`,
    goneStart: 'The engine could not be started.',
    goneWhat:
      'If a run was in progress, its faults are undone and its processes are ended. Everything recorded so far is kept.',
    restart: 'Restart the engine',
    restarting: 'Starting…',
    log: (path: string) => `Log: ${path}`,
    closing: 'Stopping the run',
    closingWhat: 'The window closes when all faults are undone and all processes have ended. This takes at most 10 s.',
  },
  failure: { title: 'The request failed', busy: 'Another run is in progress', dismiss: 'Dismiss' },
  queue: {
    title: 'Queue',
    cancel: 'Cancel',
    cancelOne: (title: string) => `Cancel ${title}`,
    run: 'Run',
    playground: 'Playground',
  },
  unreadable: {
    title: (n: number) => (n === 1 ? '1 file could not be read' : `${n} files could not be read`),
    remedy: (n: number): string =>
      n === 1
        ? 'The list below is incomplete. Correct the file, then reload the list.'
        : 'The list below is incomplete. Correct the files, then reload the list.',
    reload: 'Reload',
  },
  retry: 'Try again',
  /** before a text that it names */
  label: (name: string) => `${name}:`,
  choosePlan: 'Choose a plan',
  palette: {
    title: 'Commands',
    search: 'Search actions, screens, systems, plans, runs and faults',
    fault: 'Add fault',
    nothing: 'Nothing found.',
    action: 'Action',
    screen: 'Screen',
    system: 'System',
    own: 'Plan',
    plan: 'Example',
    scenario: 'Incident',
    run: 'Run',
  },
  systems: { faultline: 'Raft lab', etcd: 'etcd', described: 'described system' },
  help: {
    keys: 'Keyboard shortcuts',
    close: 'Close',
    run: 'Run the open plan, try the open description, or run the sample',
    stop: 'Stop the run and undo all faults',
    help: 'Show this list',
    zoom: 'On a result: show the whole run and unpin the cursor',
  },
}
