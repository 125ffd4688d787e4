/** Validates a text at a boundary between our processes. */
import { z } from 'zod'
import { isText, type Text } from './text'

export const textSchema = z.custom<Text>(isText)
