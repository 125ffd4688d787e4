/** Writes the results of vitest for `npm test`. vitest's own JSON report leaves out unhandled errors. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node'
import { reportIn, resultsFolder } from './results-folder.mjs'
import { plain, type Result } from './results.mjs'

export class ResultsFile implements Reporter {
  private root = ''

  onInit({ config }: Vitest): void {
    this.root = config.root
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const results: Result[] = [
      ...modules.flatMap((module) => resultsOf(module, relative(join(this.root, 'test'), module.moduleId))),
      ...unhandled.map((error) => ({
        name: 'unhandled error',
        state: 'failed' as const,
        why: explain(error),
      })),
    ]
    mkdirSync(resultsFolder(), { recursive: true })
    writeFileSync(reportIn(resultsFolder()), JSON.stringify(results, null, 2))
  }
}

/** Returns the message, the innermost lines of the project's own code, and the difference that an assertion has found. */
function explain(error: SerializedError | undefined): string {
  const places = (error?.stacks ?? []).slice(0, 2).map(({ file, line }) => `at ${basename(file)}:${line}`)
  return plain([error?.message, places.join(', '), error?.['diff']].join('\n'))
}

/** Returns a result for each test, and one for the file if it could not be loaded or one of its hooks failed. */
function resultsOf(module: TestModule, file: string): Result[] {
  const tests = [...module.children.allTests()].map((test): Result => {
    const { state, errors } = test.result()
    const name = `${file}: ${test.fullName}`
    if (state === 'pending') return { name, file, state: 'failed', why: 'it did not finish' }
    return state === 'failed' ? { name, file, state, why: explain(errors[0]) } : { name, file, state }
  })
  const [error] = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
  return error ? [...tests, { name: file, file, state: 'failed', why: explain(error) }] : tests
}
