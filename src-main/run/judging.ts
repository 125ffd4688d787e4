/** Judges the records of a run while it goes on. */

/** Judging takes longer with each record, so it gets at most this share of the time. */
const JUDGING_SHARE = 0.05

/** Returns a function that calls `judge` unless that has used up its share. */
export function sparingly(judge: () => void): (isForced?: boolean) => void {
  let nextMs = 0
  return (isForced = false) => {
    const beganMs = performance.now()
    if (!isForced && beganMs < nextMs) return
    judge()
    nextMs = beganMs + (performance.now() - beganMs) / JUDGING_SHARE
  }
}
