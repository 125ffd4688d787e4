import { expect, it } from 'vitest'
import { askSoon, search, searchSoon } from '../../../src-main/lab/platform/tools'

it('gives each of several callers its own output, again and again', async () => {
  const words = ['one', "it's $two", '三']
  for (let round = 0; round < 3; round++)
    expect(await Promise.all(words.map((word) => searchSoon(['printf', '%s', word])))).toEqual(words)
})

it('returns the exit code of a failure, and works afterwards', async () => {
  expect(await askSoon(['sh', '-c', 'exit 3'])).toEqual({ code: 3, text: '' })
  expect(await askSoon(['true'])).toEqual({ code: 0, text: '' })
})

it('takes exit code 1 for "nothing found", but not a missing tool', async () => {
  expect([search(['false']), await searchSoon(['false'])]).toEqual(['', ''])
  expect(() => search(['faultline-no-tool'])).toThrow('Could not run `faultline-no-tool`')
  await expect(searchSoon(['faultline-no-tool'])).rejects.toThrow('Could not run `faultline-no-tool`')
})
