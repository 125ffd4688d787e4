/** The texts of a drill's debrief, the trainee's actions, and the hints for drills without hints of their own. */
import type { DrillAction, DrillPart, DrillView, SignalKind, TeamRole } from '../../vocabulary/drills'
import type { FaultFamily } from '../../vocabulary/runs'
import { listed, plural } from './grammar'
import { duration } from './numbers'

const AGO = new Intl.RelativeTimeFormat('en')

export const debriefs = {
  title: 'Debrief',
  /** title of the run */
  named: (service: string) => `Drill: ${service}`,
  /** @param percent of the requests */
  objective: (percent: number, withinMs: number | null) =>
    `${percent} % of requests succeed${withinMs === null ? '' : ` within ${duration(withinMs)}`}`,
  points: (total: number) => `${total} of 100 points`,
  void: 'VOID',
  voidSentence: (reason: string) => `The lab failed, not you. ${reason} This drill doesn’t count.`,
  noEffect: 'The fault had no effect.',
  disturbed: (reason: string, points: number) =>
    `The lab was disturbed. ${reason} The drill counts, because that ${points === 0 ? 'doesn’t change your score' : `changes your score by at most ${plural(points, 'point')}`}.`,
  notYetFelt: 'Users had noticed nothing yet.',
  unfinished: 'You ended the drill before the problem was over, so you get no points for damage avoided.',
  early: 'You ended the drill before anything could happen, so it doesn’t count.',
  calm: 'No action was needed: users noticed nothing.',
  harmed: 'No action was needed, and what you did affected users.',
  lost: {
    title: 'Lost data',
    requests: (n: number) => `The data of ${plural(n, 'request')} was stored and then lost. No graph shows this.`,
    untraced: 'Stored data was lost, but the loss was not traced to a fault.',
  },
  felt: (cause: string, where: string, at: string) => `${cause}${where === '' ? '' : ` on ${where}`} since ${at}.`,
  unknownCause: 'An unusual fault',
  over: {
    held: 'The service is stable again.',
    time: 'Time was up.',
    trainee: 'You ended the drill.',
    master: 'The game master ended the incident.',
    null: 'The run ended early.',
  },
  parts: {
    declare: 'Declared in time',
    diagnosis: 'Diagnosis',
    damage: 'Damage avoided',
    process: 'Hypothesis before action',
  } satisfies Record<DrillPart, string>,
  of: (of: number) => `of ${of} points`,
  notMeasured: 'not measured, doesn’t count',
  happened: 'What happened',
  remedy: 'By the book',
  lesson: 'Remember',
  /** if the game master has added faults */
  added: {
    planned: 'Planned scenario',
    title: 'Added by the game master',
    felt: (fault: string, at: string) => `${fault}, from ${at}.`,
    unfelt: (fault: string, at: string) => `${fault}, from ${at}. No damage was traced to it.`,
    remedy: 'Declare an incident: what the game master added affected users.',
    plannedRemedy: (remedy: string) => `For the planned scenario: ${remedy}`,
  },
  damage: {
    title: 'Damage',
    who: 'Who acted',
    userSeconds: 'User-seconds outside the objective',
    you: 'You',
    nobody: 'Nobody',
    byTheBook: 'The known remedy, at its planned time',
    note: 'A request counts as one user-second if it failed or was too slow while the objective was missed, or if a check found its data wrong. The other rows were measured beforehand, in runs of their own.',
    ofGameDay: 'The damage of a game day isn’t scored, because its master decides what happens and for how long.',
    none: (run: string) =>
      `What would have happened without you was not measured for this drill, so the damage doesn’t count. \`faultline drill ${run} --measure\` measures it for the next time.`,
  },
  story: {
    title: 'What could be seen, and what you did',
    columns: { time: 'Time', what: 'What happened', question: 'Question' },
    fault: (fault: string, where: string) => `: ${fault}${where === '' ? '' : ` on ${where}`} begins`,
    signals: {
      requests: () => 'Requests are outside the objective',
      harm: (check) => `A request succeeds, but violates the check ${check}. No graph shows this`,
      page: (slo) => `Page: ${slo}`,
      ticket: (slo) => `Ticket: ${slo}`,
      leader: (node) => `${node} becomes leader`,
      'node-down': (node) => `The process of ${node} ends`,
      evidence: (what) => `Visible in the metrics: ${what}`,
    } satisfies Record<SignalKind, (text: string) => string>,
    entries: {
      message: (from: string, text: string) => `${from}: “${text}”`,
      ready: 'You said that you are ready',
      declared: 'You declared an incident',
      roles: (roles: string[]) => (roles.length === 0 ? 'Nobody has a role' : roles.join(', ')),
      severity: (severity: number) => `Severity set to SEV${severity}`,
      status: (text: string) => `Status update: “${text}”`,
      note: (text: string) => `Note of the game master: ${text}`,
      nothingWrong: 'You: nothing is wrong',
      hypothesis: (what: string, text: string) => `You suspected: ${what}${text === '' ? '' : `. “${text}”`}`,
      action: (name: string, node: string, refused: string | null) =>
        `Your action: ${name}${node === '' ? '' : ` ${node}`}${refused === null ? '' : ` (refused: ${refused})`}`,
      actionEnded: 'You ended an action',
      look: (at: string, node: string | null) => `You looked at ${at}${node === null ? '' : ` of ${node}`}`,
      hint: (text: string) => `Hint: ${text}`,
    },
    questions: {
      look: 'What made you look there? What would normal have looked like?',
      declared: 'What told you that it was real? What would have told you sooner?',
      hypothesis: 'What else did you consider? What spoke against it?',
      action: 'What did you expect to happen?',
      hint: 'What made you ask at that point?',
      unseen: (at: string) => `This was visible from ${at}. How would you find it next time?`,
    },
  },
  lane: 'You',
  roles: { commander: 'Commander', operator: 'Operator', communicator: 'Communicator' } satisfies Record<
    TeamRole,
    string
  >,
  controls: {
    changes: 'Recent changes',
    noChanges: 'Nothing has been changed recently.',
    settings: 'Settings',
    ago: (amount: number, unit: Intl.RelativeTimeFormatUnit) => AGO.format(-amount, unit),
  },
  looks: {
    graphs: 'the graphs',
    nodes: 'the metrics of the nodes',
    calls: 'the calls on the links',
    changes: 'the recent changes',
    metrics: 'the metrics',
    status: 'the status',
    'node-log': 'the log',
    handbook: 'the handbook',
  } satisfies Record<DrillView, string>,
  actions: {
    transfer: 'Make leader',
    restart: 'Restart',
    isolate: 'Isolate',
    remove: 'Remove',
    add: 'Add',
    'shed-load': 'Shed half the load',
    'stop-retries': 'Stop retries',
    'longer-timeouts': 'Longer timeouts',
    rollback: 'Roll back',
    set: 'Change a setting',
    'switch-off': 'Switch off',
    scale: 'Add replicas',
  } satisfies Record<DrillAction, string>,

  /** from vague to clear */
  hints: {
    calm: 'Compare the graphs with the start of the drill: is anything out of the ordinary?',
    where: {
      process: 'Compare the nodes: does each of them answer, and since when has it been running?',
      network: 'Compare the round trips and the silence between the nodes, in both directions.',
      storage: 'Compare how long the nodes take to write to their disks.',
      clock: 'Compare the clocks and the elections of the nodes.',
      resource: 'Compare how busy the nodes are, and how late their timers are.',
      traffic: 'Compare what the clients send now with what they sent before.',
      operator: 'Compare the membership now with the one at the start.',
    } satisfies Record<FaultFamily, string>,
    amongServices: {
      process: 'Ask each replica for its status: does it run, and does it answer?',
      network:
        'Follow the slow or failing calls from the users to the right. The last bad link is nearest to the cause.',
      storage: 'Read the logs of the services that store data.',
      clock: 'Compare the times in the logs of the services.',
      resource: 'Find the service whose answers are slow while its own calls are fast.',
      traffic: 'Compare the rates of requests and calls with those at the start.',
      operator: 'Compare the replicas that run now with those at the start.',
    } satisfies Record<FaultFamily, string>,
    /** @param help of the fault, such as "ends the process" */
    what: (help: string) => `The fault ${help}.`,
    target: (target: string) => `It happens here: ${target === '' ? 'in the whole cluster' : target}.`,
  },
  on: (cause: string, nodes: string) => `${cause} on ${nodes}`,
  alert: (severity: string, at: string, what: string) => `${severity} at ${at}: ${what}`,
  resolved: (severity: string, at: string, slo: string) => `${severity} from ${at} resolved: ${slo}`,

  errors: {
    closePrograms: 'Close other programs, then try again.',
    notFound: (drill: string) => `There is no drill “${drill}”.`,
    list: '`faultline drill` lists the drills.',
    unreadable: (file: string, reason: string) => `${file} can't be read: ${reason}.`,
    notPlayable: (line: number, problem: string) => `This plan can't be played: line ${line}: ${problem}`,
    notMeasured: (reason: string) => `The drill could not be measured: ${reason}`,
    takesNothing: (action: string) => `“${action}” acts on the whole system. Name nothing after it.`,
    takesOneOf: (action: string, choices: string[]) =>
      choices.length === 0 ? `There is nothing here for “${action}”.` : `“${action}” needs ${listed(choices, 'or')}.`,
    notInEffect: (id: string) => `No action “${id}” is in effect.`,
    underWay: (action: string) => `“${action}” is already running or in effect, so it was not repeated.`,
    waitForMaster: 'The game day has not begun. Until then, you can only look.',
    startFirst: 'Start the incident first.',
    tooMuchSaid: (most: number) => `A drill has room for ${most} of these.`,
    openInPlanner: 'Open it in the planner, which shows its errors.',
    newerVersion: 'This drill was made with a newer version of Faultline.',
    update: 'Update Faultline.',
    damaged: 'This drill file is damaged.',
    askAgain: 'Ask its author for another copy.',
    planErrors: 'The plan of this drill has errors.',
    starting: 'The system is still starting. Try again in a moment.',
    notDeclared: 'Colleagues help only with a declared incident.',
    declareFirst: 'Declare it first.',
    noMoreHints: 'There are no more hints.',
    noAnswerWithin: (node: string, seconds: number) => `${node} did not answer within ${seconds} s.`,
    noAnswer: (node: string, reason: string) => `${node} does not answer: ${reason}`,
  },
}
