/** Durations and percentages. */
import { numbersIn } from '../digits'

export const numbers = numbersIn('en')

export const { duration, share, roughShare } = numbers
