/**
 * Resolves when the condition holds. The deadline only ends a test that would wait forever: a busy machine may need
 * long.
 */
export async function until(what: string, holds: () => boolean | Promise<boolean>, deadlineMs = 60_000): Promise<void> {
  const giveUpAtMs = performance.now() + deadlineMs
  let pauseMs = 10 // grows, because some conditions read all processes or ask all nodes
  while (!(await holds())) {
    if (performance.now() > giveUpAtMs) throw new Error(`not within ${deadlineMs} ms: ${what}`)
    await new Promise((resolve) => setTimeout(resolve, pauseMs))
    pauseMs = Math.min(50, pauseMs + 5)
  }
}
