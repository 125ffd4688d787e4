/** Durations and percentages. */
import { numbersIn } from '../digits'

export const numbers = numbersIn('zh')

export const { duration, share, roughShare } = numbers
