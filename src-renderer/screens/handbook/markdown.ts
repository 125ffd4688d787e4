/** Draws the tokens of a page as elements. No text of a page is ever read as HTML. */
import type { MarkedToken, Token, Tokens } from 'marked'
import { h, type VNodeChild } from 'vue'
import { resolveLink, withoutComments } from '../../handbook/chapter'
import { call } from '../../stores/engine'
import { handbook } from '../../stores/handbook'
import { valueOf } from '../../stores/notice'
import PagePicture from './PagePicture.vue'

/** @param page the name of the page that has these tokens */
export const drawTokens = (tokens: readonly Token[], page: string): VNodeChild[] =>
  (tokens as MarkedToken[]).map((token) => draw(token, page))

function draw(token: MarkedToken, page: string): VNodeChild {
  const inner = (parent: { tokens: Token[] }): VNodeChild[] => drawTokens(parent.tokens, page)
  switch (token.type) {
    case 'heading':
      return h(`h${token.depth}`, { tabindex: -1 }, inner(token))
    case 'paragraph':
      return h('p', inner(token))
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'del':
      return h(token.type, inner(token))
    case 'br':
    case 'hr':
      return h(token.type)
    case 'list':
      return h(
        token.ordered ? 'ol' : 'ul',
        { class: 'bullets', start: token.start || undefined },
        drawTokens(token.items, page),
      )
    case 'list_item':
      return h('li', inner(token))
    case 'table': {
      const row = (tag: string, cells: Tokens.TableCell[]): VNodeChild =>
        h(
          'tr',
          cells.map((cell) => h(tag, { class: { number: cell.align === 'right' } }, inner(cell))),
        )
      const parts = [
        h('thead', [row('th', token.header)]),
        h(
          'tbody',
          token.rows.map((cells) => row('td', cells)),
        ),
      ]
      return h('div', { class: 'wide', tabindex: 0 }, h('table', { class: 'table' }, parts))
    }
    case 'code':
      return h('pre', { class: 'wide', tabindex: 0 }, token.text)
    case 'codespan':
      return h('code', token.text)
    case 'link':
      return drawLink(token.href, inner(token), page)
    case 'image':
      return h(PagePicture, { page, address: token.href, text: token.text })
    case 'html':
      return withoutComments(token.text)
    case 'text':
      return token.tokens ? drawTokens(token.tokens, page) : token.text
    case 'escape':
      return token.text
    default:
      return null
  }
}

/** A link to a file of the source code is only text, since an installation may lack that file. */
function drawLink(address: string, content: VNodeChild[], page: string): VNodeChild {
  const place = resolveLink(
    address,
    page,
    handbook.chapters.map(({ name }) => name),
  )
  if (!place && !address.startsWith('https://')) return content
  function follow(event: Event): void {
    event.preventDefault()
    if (place) handbook.open(place.name, place.anchor)
    else void call('handbook:browse', { page, address }).then(valueOf)
  }
  return h(
    'a',
    { href: address, draggable: false, onClick: follow, ...(!place && { class: 'outside', title: address }) },
    content,
  )
}
