/** Finds the outside hosts that the containers of a run were kept from. What needs such a host has not run as it usually does. */
import { isAbout } from '@shared/languages/message'
import { isMessage } from '@shared/languages/text'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { BlindSpotRecords } from './records'

/** Their values begin with the service, and with the host if it is known. */
const FINDINGS = ['egress.stopped', 'egress.unreachable', 'egress.triedAddress'] as const

export const stoppedCalls = ({ run }: Pick<BlindSpotRecords, 'run'>): BlindSpot[] =>
  run.events.flatMap((event): BlindSpot[] => {
    // The note has the finding, and then its remedy.
    const [what] = event.kind === 'note' && isMessage(event.text) ? event.text.values : []
    if (!isMessage(what) || !FINDINGS.some((id) => isAbout(what, id))) return []
    return [{ kind: 'stopped-calls', names: what.values.slice(0, 2) as string[], sentence: what }]
  })
