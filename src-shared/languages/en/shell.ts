/** Dialogs and errors of the app around the window. */

export const shell = {
  saved: {
    unknown: (path: string) => `${path} was not saved by this window.`,
    gone: (path: string) => `${path} has been moved or deleted.`,
    saveAgain: 'Save it again.',
    cannotOpen: (path: string, reason: string) => `Could not open ${path}: ${reason}`,
    useFolder: 'Choose “Show in folder”, and open it from there.',
  },
  dialogs: {
    stopRun: 'A run is in progress. Stop it and close Faultline?',
    stopRunDetail:
      'The run is canceled, all faults are undone, and all processes are ended. The results so far are kept and can be opened later.',
    stopRunAndClose: 'Stop run and close',
    keepRunning: 'Keep running',
    stopComparison: 'A comparison is in progress. Stop it and close Faultline?',
    stopComparisonDetail: 'All trials so far are kept. “Continue” under Experiments › Compare measures the others.',
    stopComparisonAndClose: 'Stop comparison and close',
    keepMeasuring: 'Keep measuring',
    openPlan: 'Open plan',
    chooseDescription: 'Choose the description of a system',
    descriptions: 'Descriptions',
    sealedDrills: 'Sealed drills',
    openDrill: 'Open sealed drill',
    cannotStart: 'Faultline could not start',
  },

  log: {
    noWindow: (reason: string) => `faultline: the window could not be opened: ${reason}`,
    unreadablePage: (path: string, reason: string) => `faultline: ${path} could not be read: ${reason}`,
    settingsIgnored: (path: string, reason: string) => `faultline: the settings in ${path} are ignored: ${reason}`,
    positionIgnored: (path: string, reason: string) =>
      `faultline: the window position in ${path} is ignored: ${reason}`,
    pageEnded: (reason: string) => `faultline: the page ended (${reason}); reloading it`,
  },

  engine: {
    overloaded: (waitingMax: number) => `${waitingMax} requests are waiting for the engine.`,
    tryAgain: 'Try again in a moment.',
    seeLog: (logPath: string) => `See ${logPath}.`,
    otherVersion: 'Window and engine may have different versions: close the window and start it again.',
    gone: 'The engine is not running.',
    startAgain: 'Start it again.',
    late: (pid: number, channel: string, seconds: number) =>
      `The engine (pid ${pid}) did not answer ${channel} within ${seconds} s.`,
    badAnswer: (channel: string, reason: string) => `The engine sent an invalid response to ${channel}: ${reason}`,
    noNode: (oldestNode: string) =>
      `The engine needs Node ${oldestNode} or newer: install it, or set FAULTLINE_NODE_PATH.`,
  },
  forbidden: 'This page may not send requests to Faultline.',
  otherWindow: (channel: string) => `This window may not use ${channel}.`,
  noChannel: (channel: string) => `There is no channel ${channel}.`,
}
