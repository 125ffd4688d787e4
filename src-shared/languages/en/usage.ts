/** What is wrong with a command line. */

export const usage = {
  usage: (lines: readonly string[]) => `Usage: ${lines.join('\n       ')}`,
  unknownVerb: (verb: string) => `Unknown verb "${verb}".`,
  verbsAreListed: '`faultline --help` lists all verbs.',
  unknownAction: (action: string) => `Unknown action "${action}".`,
  unknownOption: (option: string, near: string | null) =>
    `Unknown option ${option}.${near === null ? '' : ` Did you mean --${near}?`}`,
  unknownValue: (option: string, value: string) => `Unknown value "${value}" for ${option}.`,
  invalidValue: (option: string, value: string) => `"${value}" is not a valid value for ${option}.`,
  notInteger: (option: string, value: string, least: number, most: string) =>
    `${option} ${value} is not an integer from ${least} to ${most}.`,
  didYouMean: (word: string) => `Did you mean "${word}"?`,
  validValues: (values: readonly string[]) => `Valid values: ${values.join(', ')}.`,
  missingArgument: 'An argument is missing.',
  unexpectedArgument: (word: string) => `Unexpected argument "${word}".`,
  missingOption: (name: string) => `--${name} is missing.`,
  needsValue: (option: string) => `${option} needs a value.`,
  takesNoValue: (option: string) => `${option} does not take a value.`,
  needsOption: (name: string, other: string) => `--${name} needs --${other}.`,
  notForAction: (command: string, name: string) => `"${command}" takes no --${name}.`,
}
