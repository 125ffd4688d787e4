/** Texts of a game day: the team's additions to a drill, and the game master's window. */
import type { Severity, TeamRole } from '../../../vocabulary/drills'

export const gameDay = {
  name: 'Game day',
  start: 'Start a game day',
  what: (keys: string) =>
    `A team plays in this window. A game master leads from a second one, which shows the truth (${keys}).`,
  read: 'Read it as the game master…',
  menu: { show: 'Show the game master’s window', hide: 'Hide the game master’s window' },

  team: 'Team',
  learn: 'Assign the roles, and learn what normal looks like. Then say that you are ready.',
  tabs: { roles: 'Roles', response: 'Response', updates: 'Updates' },
  person: 'Name',
  nobody: 'nobody',
  duties: {
    commander: 'Keeps the overview, and decides.',
    operator: 'Is the only one who changes the system.',
    communicator: 'Keeps customers and managers informed.',
  } satisfies Record<TeamRole, string>,
  severity: {
    title: 'Severity',
    name: (severity: number) => `SEV${severity}`,
    meanings: {
      1: 'Most users can’t use the service',
      2: 'An important function fails for many users',
      3: 'Some users are affected, or there is a workaround',
      4: 'Users notice little or nothing',
    } satisfies Record<Severity, string>,
  },
  updates: {
    one: 'Status update',
    all: 'Status updates',
    prompt: 'Who is affected? What are you doing? When is the next update?',
    post: 'Post',
    none: 'No status update yet.',
    noneFor: (time: string) => `No status update in ${time} since the declaration.`,
    last: (time: string) => `Last status update: ${time} ago.`,
  },

  master: {
    windowTitle: 'Faultline: game master',
    cover: 'For the game master only',
    coverText: 'This window shows what will fail. First move it to a screen that the team can’t see.',
    reveal: 'Show the truth',
    scenarios: {
      title: 'Scenarios',
      start: (name: string) => `To lead this one, open “${name}” in the team’s window, and start a game day.`,
      hints: 'Hints',
      brief: 'The team’s brief',
      sealed: 'This drill is sealed',
      sealedText: 'Its truth appears here when you start the game day.',
    },
    over: 'The game day is over',
    overText: 'Its result is in the team’s window. You can close this one.',
    hide: 'Hide',
    hideHint: (keys: string) => `${keys} shows this window again.`,
    start: 'Start the incident',
    finish: {
      ask: 'End the incident…',
      title: 'End the incident?',
      text: 'The team gives its last answer and opens the debrief, which also shows your notes.',
      yes: 'End the incident',
      no: 'Continue',
    },
    guide: {
      notReady: 'The team is not ready yet.',
      ready: 'The team is ready. Start when you like.',
      byItself: (time: string) => `The incident starts by itself at ${time}.`,
      undeclared: 'Started. The team has not declared an incident.',
      over: 'The incident is over. The team gives its last answer.',
    },
    addHint: 'Click a node or a link to add a fault.',
    addLater: 'After the start, you can add faults here.',
    truth: 'Truth',
    cause: 'Cause',
    lesson: 'Lesson',
    noStory: 'This plan describes neither cause nor remedy.',
    noFaults: 'No fault is planned.',
    /** @param at when it begins; null = that depends on the start */
    faultStates: {
      planned: (at: string | null) => (at === null ? 'planned' : `planned for ${at}`),
      active: (at: string | null) => `began at ${at}`,
      over: (_at: string | null) => 'ended',
      failed: (_at: string | null) => 'failed',
    },
    planned: 'Planned messages',
    after: (time: string) => `After ${time}`,
    tell: 'Tell the team',
    message: {
      name: 'Message',
      from: 'From',
      text: 'Message to the team',
      choose: 'Examples',
      send: 'Send',
      examples: [
        {
          from: 'Manager',
          about: 'wants an estimate',
          text: 'I have to tell the board something in five minutes. When will this be fixed?',
        },
        {
          from: 'Manager',
          about: 'urges a restart',
          text: 'This is taking too long. Can’t you just restart everything?',
        },
        {
          from: 'Customer',
          about: 'complains',
          text: 'Nothing works, and your status page says that all is well. What is going on?',
        },
        {
          from: 'Customer',
          about: 'fears for data',
          text: 'I got an error, so I tried again. Has it now gone through twice?',
        },
        {
          from: 'Customer support',
          about: 'needs an answer',
          text: 'The tickets are piling up. What can we tell customers?',
        },
        {
          from: 'Colleague',
          about: 'guesses',
          text: 'We had this last month, and it was the network. I would look there first.',
        },
      ],
    },
    hint: {
      name: 'Hint',
      next: (left: number) => `Give (${left} left)`,
      none: 'The drill has no more hints.',
      own: 'Your own hint',
    },
    timeline: {
      title: 'Timeline',
      note: 'Note',
      notePrompt: 'Note, hidden until the debrief',
      add: 'Add',
      events: {
        ready: 'The team is ready',
        declared: 'The team declared an incident',
        'action-ended': 'The team ended an action',
        over: 'The incident is over',
      },
      look: (at: string, node: string | null) => `The team looked at ${at}${node === null ? '' : ` of ${node}`}`,
      hypothesis: (what: string, text: string) => `Hypothesis: ${what}${text === '' ? '' : `. “${text}”`}`,
      action: (name: string, node: string, refused: string | null) =>
        `Action: ${name} ${node}${refused === null ? '' : ` (refused: ${refused})`}`,
      fault: (fault: string, where: string) => `Fault: ${fault}${where === '' ? '' : ` on ${where}`}`,
    },
  },
}
