/** Finds what a run with a load could not judge. */
import { type BlindSpot, blindSpotsField, type WithBlindSpots } from '@shared/run/blind-spots'
import { unjudgedAnswers } from './answers'
import { failedChecks } from './failed-checks'
import type { BlindSpotRecords } from './records'
import { stoppedCalls } from './stopped-calls'
import { unsentRequests, withheldRequests } from './unsent'
import { unverifiedWrites } from './writes'

const FINDERS: readonly ((records: BlindSpotRecords) => BlindSpot[])[] = [
  failedChecks,
  stoppedCalls,
  unverifiedWrites,
  unjudgedAnswers,
  unsentRequests,
  ({ plan }) => withheldRequests(plan),
]

export const blindSpotsOf = (records: BlindSpotRecords): WithBlindSpots =>
  blindSpotsField(FINDERS.flatMap((find) => find(records)))
