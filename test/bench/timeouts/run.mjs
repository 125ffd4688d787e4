// Updates the figures of resources/handbook/evidence/which-timeout.md and raft.md from the output folders of comparisons:
// node test/bench/timeouts/run.mjs TIMEOUTS FIGURE-16 [FIGURE-16-NARROW]
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const alias = { '@shared': here('../../../src-shared') }
const { module } = await runnerImport(here('page.ts'), { configFile: false, logLevel: 'error', resolve: { alias } })
module.writePage(...process.argv.slice(2))
