/** Declares a verb, such as `run` or `doctor`. `verbs/index.ts` lists them all. */
import { type Argument, commonOptions, type Options, type OptionValues } from './options'
import type { Output } from './output'

export interface Verb {
  /** a complete command line */
  example: string
  /** a paragraph below the options in its help */
  notes?: string
  forms: readonly VerbForm[]
}

/** One way to call a verb: `plan check` and `plan expand` are two. */
export interface VerbForm<A = unknown, O extends Options = Options> {
  /** the word after the verb; absent = the form without such a word */
  action?: string
  /** what the action does; the help doesn't list an action without it */
  help?: string
  argument?: Argument<A>
  options?: O
  /** @returns the exit code; nothing = the verb has done what it was asked for */
  run(call: Invocation<A, O>): Promise<number | void>
}

export interface Invocation<A, O extends Options> {
  argument: A
  options: OptionValues<O>
  out: Output
}

/** Declares a verb with a single form. */
export const verb = <A, O extends Options>({
  example,
  notes,
  ...only
}: Omit<Verb, 'forms'> & VerbForm<A, O>): Verb => ({
  example,
  ...(notes !== undefined && { notes }),
  forms: [form(only)],
})

/** Gives `run` the types of the argument and the options that stand beside it. */
export const form = <A, O extends Options>(declared: VerbForm<A, O>): VerbForm => declared

/** Returns the options of these forms, and those of every verb. */
export const optionsOf = (forms: readonly VerbForm[]): Options =>
  Object.assign({}, ...forms.map(({ options }) => options), commonOptions) as Options

/** Returns the forms that the help lists. */
export const listedForms = ({ forms }: Verb): VerbForm[] =>
  forms.filter(({ action, help }) => action === undefined || help !== undefined)

export const actionsOf = (declared: Verb): string[] => listedForms(declared).flatMap(({ action }) => action ?? [])
