/** The form of an answer, which attempts store in place of its content. */
import { expect, it } from 'vitest'
import { HttpAnswer } from '../../../src-main/load/named/answer'
import { shapeOf } from '../../../src-main/load/named/shape'

/** As a client program answers. */
const shape = (json: string): string =>
  shapeOf(new HttpAnswer({ kind: 'answer', body: `{"value":${json}}` } as ConstructorParameters<typeof HttpAnswer>[0]))

it.each([
  ['{"tags":[],"id":7,"items":[{"name":"tea"},{"name":"rice"}]}', '{id:number,items:[{name:string}],tags:[]}'],
  ['[1,null,2]', '[null|number]'],
  ['{"id":12345678901234567890}', '{id:number}'],
  ['{"ann@example.com":true,"8f14e45f":false}', '{*:boolean}'],
])('%s has the shape %s', (json, expected) => expect(shape(json)).toBe(expected))

it('is short for any answer', () => {
  const wide = (depth: number): unknown =>
    depth === 0 ? 1 : Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`field${index}`, wide(depth - 1)]))
  expect(shape(JSON.stringify(wide(3))).length).toBeLessThanOrEqual(4_000)
})
