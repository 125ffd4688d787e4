/**
 * Appends events to a run until it is killed, and reports its progress after each batch. It waits for a message before
 * it opens the store.
 */
import { openStore } from '../../../src-main/store/store'
import { header } from '../../unit/store/records'

const [path = '', run = ''] = process.argv.slice(2)
const BATCH = 50

process.send?.('ready')
process.once('message', () => {
  const store = openStore(path)
  store.createRun(header(run))
  let appended = 0
  const append = (): void => {
    const texts = Array.from({ length: BATCH }, (_, i) => appended + i)
    store.append(
      run,
      'events',
      texts.map((i) => ({ atNs: i, kind: 'note', level: 'info', text: `event ${i}` })),
    )
    appended += BATCH
    process.send?.(appended, () => setImmediate(append))
  }
  append()
})
