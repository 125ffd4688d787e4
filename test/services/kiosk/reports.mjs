/** Builds a page in a moment, but takes ten times as long for builds that overlap. */
import { setTimeout as delay } from 'node:timers/promises'
import { serve } from '../post-office/common.mjs'

const BUILD_MS = 200
let running = 0

serve(async () => {
  running++
  await delay(BUILD_MS)
  if (running > 1) await delay(9 * BUILD_MS)
  running--
  return 200
})
