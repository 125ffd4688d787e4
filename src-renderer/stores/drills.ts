/**
 * Drills: the list with one's own attempts, and the moves of the trainee while one is on. Its state comes with the live
 * frames.
 */
import { computed, reactive, ref, shallowRef, watch } from 'vue'
import type { ResponseOf } from '@shared/api/contract'
import type { DrillSource } from '@shared/api/drills'
import { withShipped } from '@shared/languages/shipped'
import type { Debrief, DrillMove, Hypothesis } from '@shared/run/drills/drill'
import { type DrillBrief, isUnderWay } from '@shared/run/drills/live'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import type { DrillAction, DrillView } from '@shared/vocabulary/drills'
import { call, loadable } from './engine'
import { live } from './live'
import { navigation } from './navigation'
import { saveFile, valueOf } from './notice'
import { runs } from './runs'
import { createStore } from './store'

/** A drill that was played to its end. */
export interface PlayedDrill {
  run: string
  /** ISO 8601 */
  started: string
  drill: string
  /** null = the drill is void */
  points: number | null
  /** time from the first fault to the declaration; null = none */
  declaredMs: number | null
}

/** What the trainee has entered so far. `''`: not chosen yet. */
export interface TraineeInput {
  causes: { cause: DrillCause | 'nothing' | ''; nodes: string[] }[]
  text: string
}

const noAnswer = (): TraineeInput => ({ causes: [{ cause: '', nodes: [] }], text: '' })

export const drills = createStore('drills', () => {
  const { value, failure, isLoading, load } = loadable('drills:list')
  const drills = computed(() => withShipped(value.value?.drills ?? []))
  const unreadable = computed(() => value.value?.unreadable ?? [])
  const isKnown = computed(() => value.value !== null)

  /** newest first. A game day is the team's, and not one's own attempt */
  const attempts = computed((): PlayedDrill[] =>
    runs.runs.flatMap(({ run, started, figures }) => {
      const drill = figures?.drill
      return drill && !drill.game_day
        ? [{ run, started, drill: drill.drill, points: drill.points, declaredMs: drill.declared_ms }]
        : []
    }),
  )
  const attemptsAt = (id: string): PlayedDrill[] => attempts.value.filter(({ drill }) => drill === id)

  /** the drill whose brief is shown */
  const chosen = shallowRef<DrillBrief | null>(null)

  /** what the screen shows while no drill is chosen or on */
  const page = ref<'list' | 'writer' | 'team'>('list')

  const isOn = computed(() => live.isDrill && (live.isRunning || live.isStarting))
  const view = ref<DrillView>('graphs')
  const answer = ref(noAnswer())
  /** the last recorded hypothesis, as JSON */
  const recorded = ref('')
  const hypothesis = computed(() => hypothesisOf(answer.value))
  const isRecorded = computed(() => JSON.stringify(hypothesis.value) === recorded.value)
  /** the trainee has ended the drill, and the engine prepares the debrief */
  const isFinishing = ref(false)

  function show(drill: DrillBrief | null): void {
    turnTo('list')
    chosen.value = drill
  }

  function turnTo(next: typeof page.value): void {
    page.value = next
    chosen.value = null
    navigation.go('drills')
  }

  /** Starts a drill with a new seed. */
  async function start(source: DrillSource, { isTrial = false, isGameDay = false } = {}): Promise<void> {
    if (isOn.value) return navigation.go('drills') // its answer must stay
    view.value = 'graphs'
    answer.value = noAnswer()
    recorded.value = ''
    isFinishing.value = false
    navigation.go('drills')
    if (await live.start({ source, seed: null, isTrial, isGameDay })) chosen.value = null
  }

  /** Plays the drill of a result again, alone or as a team as before. One that isn't in the list was made from a plan or a run. */
  const again = ({ drill, isGameDay }: Debrief, run: string): Promise<void> =>
    start(drills.value.some(({ id }) => id === drill) ? { drill } : { run }, { isGameDay: isGameDay === true })

  /** Returns what the move shows; null = nothing, or it failed. */
  const move = async (next: DrillMove): Promise<ResponseOf<'drill:move'> | null> =>
    valueOf(await call('drill:move', next))

  /** the actions, with their subjects, that no frame can show yet */
  const sent = reactive(new Set<string>())
  const isActing = (action: DrillAction, subject: string): boolean =>
    sent.has(`${action} ${subject}`) || isUnderWay(live.frame?.drill?.actions ?? [], action, subject)

  /** Resolves with whether the engine has taken the action. A second click does nothing. */
  async function act(action: DrillAction, subject: string): Promise<boolean> {
    if (isActing(action, subject)) return false
    const key = `${action} ${subject}`
    sent.add(key)
    const isTaken = (await move({ kind: 'act', action, node: subject })) !== null
    const release = (): void => void sent.delete(key)
    if (isTaken) watch(() => live.frame, release, { once: true })
    else release()
    return isTaken
  }

  async function record(): Promise<void> {
    const now = hypothesis.value
    if (now && !isRecorded.value && (await move({ kind: 'hypothesis', hypothesis: now })))
      recorded.value = JSON.stringify(now)
  }

  async function finish(): Promise<void> {
    isFinishing.value = true
    await record()
    isFinishing.value = (await move({ kind: 'finish' })) !== null
  }

  const seal = (source: DrillSource): Promise<void> => saveFile(() => call('drill:seal', { source }))

  /** Opens a sealed file that the user chooses, and shows its brief. */
  async function open(): Promise<void> {
    const drill = valueOf(await call('drill:choose', {}))
    if (drill === null) return
    void load({})
    show(drill)
  }

  return {
    ...{ drills, unreadable, isKnown, isLoading, failure, load: () => load({}), attempts, attemptsAt },
    ...{ page, turnTo, chosen, show, start, again, seal, open },
    ...{ isOn, view, answer, hypothesis, isRecorded, isFinishing, move, act, isActing, record, finish },
  }
})

/** Returns null until the trainee has chosen what is wrong. */
function hypothesisOf({ causes, text }: TraineeInput): Hypothesis | null {
  if (causes[0]!.cause === '') return null
  return {
    causes: causes.flatMap(({ cause, nodes }) =>
      cause === '' || cause === 'nothing' ? [] : [{ cause, nodes: nodes.toSorted() }],
    ),
    text: text.trim(),
  }
}
