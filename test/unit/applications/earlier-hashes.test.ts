/** Records of earlier versions, which hashed the end of a description too, still count. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { sha256Of } from '../../../src-main/files/text-files'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { descriptionCheckOf, differencesOf } from '../../../src-main/studies/conditions'
import { rememberUnusedLinks, unusedLinksOf } from '../../../src-main/applications/links/unused-links'
import { versionOf } from '../../../src-main/applications/loading/trust'
import { newFolder } from '../../folder'

const studyWith = (description: string) => ({ planText: '', seeds: [1], conditions: { description } })

describe.each(['name: shop\n# end\n', 'name: shop\n\n', 'name: shop'])('the description %j', (text) => {
  const changed = text.replace('shop', 'bank')

  it('continues a stopped study, unless a value or a file has changed', () => {
    const other = 'name: other\n# note\n'
    const stopped = studyWith(sha256Of([text, other, 'v1'].join('\n')))
    const differences = (texts: string[], version: string) =>
      differencesOf(stopped, studyWith('today'), descriptionCheckOf(texts, [version]))
    expect(differences([text, other], 'v1')).toEqual([])
    expect(differences([`${text}\naccepted: []\n`, other], 'v1')).toEqual([])
    expect(differences([changed, other], 'v1')).toHaveLength(1)
    expect(differences([text, other], 'v2')).toHaveLength(1)
  })

  it('keeps its unused links until it is tried again', () => {
    const data = dataFolder({ FAULTLINE_DATA: newFolder() })
    const file = join(data.root, 'system.yaml')
    mkdirSync(join(data.root, 'unused-links'), { recursive: true })
    writeFileSync(file, text)
    writeFileSync(join(data.root, 'unused-links', versionOf(file, text)), 'a->b\n')
    expect(unusedLinksOf(data, file, text)).toEqual(['a->b'])
    expect(unusedLinksOf(data, file, changed)).toBeNull()
    rememberUnusedLinks(data, file, text, [])
    expect(unusedLinksOf(data, file, text)).toEqual([])
  })
})
