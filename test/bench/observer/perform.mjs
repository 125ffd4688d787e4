/** Performs a plan with one of the builds, and reads from outside what processor time its processes take meanwhile. */
import { spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * @param whileLoaded called when load begins, with a function that tells the processor time of the lab until now, ms
 * @returns the report, and what `whileLoaded` resolves with
 */
export async function perform(build, plan, whileLoaded = async () => null) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    const file = join(dir, 'plan.yaml')
    writeFileSync(file, plan)
    const child = spawn(process.execPath, [join(build, 'cli.js'), 'run', file, '--json'], {
      env: { ...process.env, FAULTLINE_DATA: dir },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let [out, said, loaded] = ['', '', null]
    child.stdout.on('data', (chunk) => (out += chunk))
    child.stderr.on('data', (chunk) => {
      said += chunk
      if (loaded === null && /load (starts|begins)/i.test(said)) loaded = whileLoaded(cpuOf(processesOf(dir)))
    })
    await new Promise((resolve) => child.once('close', resolve))
    const report = out.startsWith('{') ? JSON.parse(out) : null
    if (report?.end !== 'COMPLETED') throw new Error(`the run ended ${report?.end ?? 'without a report'}\n${said}`)
    return { report, seen: await loaded }
  } finally {
    rmSync(dir, { recursive: true, force: true, maxRetries: 5 })
  }
}

/** Everything that carries this data folder in its environment. */
function processesOf(data) {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => read(`/proc/${pid}/environ`).includes(`FAULTLINE_DATA=${data}`))
}

/** To the nanosecond: the first number of each thread's schedstat. */
function cpuOf(pids) {
  return () => {
    let sumNs = 0
    for (const pid of pids)
      for (const task of readdirSync(`/proc/${pid}/task`))
        sumNs += Number(read(`/proc/${pid}/task/${task}/schedstat`).split(' ')[0])
    return sumNs / 1e6
  }
}

/** What is gone, or belongs to somebody else, has nothing to tell. */
function read(path) {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
