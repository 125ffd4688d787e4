/** The messages of a node. It doesn't load the whole catalogue, which would delay each start. */
import { node } from '@shared/languages/en/node'
import { messagesOf } from '@shared/languages/make'

export const say = messagesOf(node, ['node'])
