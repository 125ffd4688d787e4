/** The control for containers: a caller sees the same of silence that ends, and of refusal, with and without the lab. */
import { expect, it, onTestFinished } from 'vitest'
import { findEngine } from '../../src-main/lab/containers/engine'
import { framesOf } from '../../src-main/lab/containers/streams'
import { startPlain } from '../services/callers/lab-and-plain.mjs'
import { FOLDER, storiesInLab, STORY, storyWithoutLab } from '../services/patient/story'

const engine = await findEngine()

it('without the lab, a caller waits out a paused store, and is refused at a closed port', async () => {
  const plain = await startPlain(engine, FOLDER)
  onTestFinished(plain.remove)
  const [web, store] = ['web', 'store'].map((service) => `/containers/${plain.name}-${service}-1`)
  const logs = await engine.stream('GET', `${web}/logs`, { query: { stdout: true, follow: true } })
  let output = ''
  const read = async (): Promise<void> => {
    for await (const { data } of framesOf(logs)) output += data.toString()
  }
  read().catch(() => undefined) // it ends with the container
  const story = await storyWithoutLab({
    output: () => output,
    setSilent: (isSilent) => engine.call('POST', `${store}/${isSilent ? 'pause' : 'unpause'}`),
    togglePort: () => engine.call('POST', `${store}/kill`, { query: { signal: 'SIGUSR2' } }),
  })
  expect(story).toEqual(STORY)
})

// With Podman, all callers of a service share one address.
it.skipIf(engine.name === 'Podman')('it sees the same in the lab, where a caller beside it sees nothing', async () => {
  const { stories, report } = await storiesInLab('containers.yaml')
  expect(stories).toEqual({ web: STORY, jobs: STORY, other: ['answers'] })
  expect(report.closed_connections!.map(({ reason }) => reason)).toEqual(['fault', 'fault'])
})
