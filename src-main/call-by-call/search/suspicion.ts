/** What one attempt may have shown. `outcome.ts` raises a suspicion, and `trial.ts` confirms it. */
import type { EffectDifference, EffectQuestion } from '@shared/call-by-call/effects'
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { Doubt, Fate, FindingKind } from '@shared/vocabulary/call-by-call'
import type { Certainty } from './extent'

/** A finding that is not confirmed yet. */
export interface Suspicion {
  kind: FindingKind
  certainty: Certainty
  /** the faults that hit their calls */
  faults: FaultOnCall[]
  /** true if the difference shows only when the user has sent the request again */
  isByRepeat: boolean
  /** the effects that it is about: those that are doubled, lost, or left by half */
  subjects: EffectDifference[]
  /** all effects whose count is not that of the footprint */
  differences: EffectDifference[]
  /** the paths that have no value in a successful answer */
  lacking: string[]
  /** present if only the user can say whether it is a bug, and hasn't */
  question?: Question
  /** the description's reason, if it declares this as intended */
  intended?: string
}

export interface Question {
  doubt: Doubt
  /** the name of the effect or the call in question */
  about: string
  /** what has happened to that effect */
  fate: Fate
  entry: EffectQuestion['entry']
}
