/** Drafts a description from the files that `faultline new --from` names, or from what is pasted. */
import { dirname } from 'node:path'
import { texts } from '@shared/languages'
import { type Draft, draftDescription, type DraftSource, SOURCE_BYTES_MAX } from '@shared/system/draft/draft'
import { shippedParts } from '../engine/plans'
import { draftNameOf, draftSourceAt } from '../engine/systems/described/loading/draft-source'
import { note } from './output'
import { readText } from './plan-file'

/** @param paths `-` is standard input @param file where the description will be */
export function draftFrom(paths: readonly string[], file: string): Draft {
  const sources: DraftSource[] = []
  for (const path of paths)
    sources.push(
      path === '-'
        ? { ...draftSourceAt(path, dirname(file), pasted()), name: texts.drafts.input }
        : draftSourceAt(path, dirname(file)),
    )
  return draftDescription(draftNameOf(dirname(paths[0]!)), sources, shippedParts)
}

function pasted(): string {
  if (process.stdin.isTTY) note(texts.drafts.paste)
  return readText('-', undefined, SOURCE_BYTES_MAX)
}
