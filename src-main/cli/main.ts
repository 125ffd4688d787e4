/** Entry point of the command line: prepares the process, runs the command, and exits. */
import { z } from 'zod'
import { message } from '@shared/languages/message'
import { logUncaught } from '../lab/processes/error-log'
import { prepareEnvironment } from '../setup/environment.mjs'
import { EXIT } from '../setup/exit-codes.mjs'
import { runCommandLine } from './command-line'
import { guardLog } from './log-commands'
import { printFailure, surviveLostReaders } from './output'

z.config({ jitless: true })
guardLog()
prepareEnvironment()
logUncaught('command line')

/** @returns the exit code, which is an error if a part of the output could not be written */
function exitAfterOutput(code: number): number {
  const problem = lostOutput()
  if (problem === null) return code
  const { outputLost, freeSpace } = message.commands
  printFailure(false, { code: 'missing', message: outputLost(problem), remedy: freeSpace })
  return code === EXIT.held ? EXIT.missing : code
}

const lostOutput = surviveLostReaders()
void runCommandLine(process.argv.slice(2)).then((code) => {
  // Exits explicitly, because a leftover handle could keep the process alive. A failed write is reported after its
  // callback.
  process.stdout.write('', () => setImmediate(() => process.exit(exitAfterOutput(code))))
})
