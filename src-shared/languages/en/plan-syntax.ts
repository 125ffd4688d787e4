/** Errors in the text and structure of a plan, and in changes to it. */

export const planSyntax = {
  plan: {
    tooDeep: (depthMax: number) => `this is nested more than ${depthMax} levels deep, so it is not a plan`,
    empty: 'the plan is empty',
    noVersion: 'faultline is missing: the version of the plan format',
    unknownVersion: (node: string, version: number) =>
      `${node} is not a known version of the plan format: only ${version} is`,
    tooManyAliases: (aliasesMax: number) => `more than ${aliasesMax} aliases`,
    noAnchor: (source: string) => `there is no anchor &${source} before this alias`,
    tooLarge: 'a plan is at most 1 MiB of text',
  },

  map: {
    missing: (key: string, help: string) => `${key} is missing: ${help}`,
    comment: (comment: string) => `the text ends before #${comment}, because YAML takes # for the start of a comment`,
    invalidKey: (keyNode: string) => `${keyNode} is not a valid key`,
    twice: (key: string) => `${key} is given twice`,
    unknownKey: (key: string) => `unknown key "${key}"`,
    tooManyKeys: (keysMax: number) => `more than ${keysMax} keys in one map`,
    mergeNeedsMap: (merged: string) => `<< merges the keys of a map, but this is ${merged}`,
    tooManyItems: (itemsMax: number) => `more than ${itemsMax} items in one list`,
    notList: (found: string) => `expected a list, but found ${found}`,
    notMap: (found: string, keys: readonly string[]) =>
      `expected a map${keys.length === 0 ? '' : ` (${keys.join(', ')})`}, but found ${found}`,
  },

  file: {
    tooLarge: (what: string, bytesMax: number) => `${what} is at most ${bytesMax} KiB of text`,
    tooDeep: (what: string) => `this is nested too deeply to be ${what}`,
    empty: (key: string, version: number) => `the file is empty: begin with ${key}: ${version}`,
    unknownVersion: (root: string, what: string, version: number) =>
      `${root} is not a known version of ${what}: only ${version} is`,
    version: 'the version of the format',
  },

  yaml: {
    placeholder: (match: string) =>
      `${match} is a placeholder without a value: fill in the template first, for example with envsubst`,
    braces: (text: string) => `${text} is not quoted, and YAML would read the braces as syntax`,
    unquotedCondition: (condition: string) => `${condition} is not quoted, and YAML would read > or ! as syntax`,
    curlyQuote: (match: string) => `${match} is a typographic quotation mark, which YAML reads as a letter`,
    ordinarySpace: 'an ordinary space',
    specialSpace: 'this is a special space character, which YAML reads as a letter',
    spaceMissing: (key: string) => `a space is missing after ${key}:`,
    colonInText: 'this text contains ": ", which YAML reads as a key: quote the text',
    emptyLine: 'an empty line',
    tabs: "YAML can't be indented with tabs: use spaces",
    nestedMap: 'this value contains ": " or is indented like a map: quote it, or correct the indentation',
    secondDocument: 'a plan is a single document, but there is a second one after ---',
    tags: 'tags (words that begin with !) are not allowed in a plan',
    markdown: 'this is a Markdown code fence around the plan: remove it',
    invalid: (reason: string) => `this is not valid YAML: ${reason}`,
  },

  variants: {
    tooMany: (variantsMax: number) => `a plan has at most ${variantsMax} variants`,
    invalidName: (name: string) =>
      `"${name}" is not a valid name of a variant: use up to 40 letters, digits, dots, dashes and underscores`,
    notPath: (path: string) => `"${path}" is not a path in a plan`,
    nested: "a variant can't change the variants",
    inVariant: (name: string, message: string) => `variant ${name}: ${message}`,
    notList: (soFar: string) => `${soFar} is not a list`,
    itemGap: (soFar: string, count: number) => `${soFar} has ${count} items: the next one to add is ${soFar}[${count}]`,
    notMap: (soFar: string) => `${soFar} is not a map: set ${soFar} as a whole`,
  },

  edit: {
    absent: (path: string) => `${path} does not exist`,
    notList: (path: string) => `${path} is not a list.`,
    invalidYaml: 'The text is not valid YAML. Correct it first.',
    notPath: (path: string) => `${path} is not a path in a plan.`,
    fromAnchor: (path: string, source: string) =>
      `${path} comes from the anchor &${source}. Change it there, in the text.`,
    notMap: (steps: string) => `${steps} is not a map.`,
    invalidPlan: 'The plan is not valid.',
    cannotInject: (fault: string) => `${fault} can't be injected.`,
    notOffered: (fault: string) => `This system has no valid target for ${fault}.`,
    noPlace: (fault: string, reason: string) => `${fault} doesn’t fit into this plan: ${reason}`,
  },

  set: {
    incomplete: (setting: string) => `--set ${setting} has no path and value`,
    unknownPath: (setting: string, path: string) => `--set ${setting}: there is no ${path} in a plan`,
    placeholder: (placeholder: string) => `${placeholder} is a placeholder, and Faultline doesn't fill in variables`,
    fillIn: 'envsubst < FILE | faultline run -, or --set PATH=VALUE',
  },
}
