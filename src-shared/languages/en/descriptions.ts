/** Problems in a system description, and the help for its keys. */

export const descriptions = {
  what: 'a system description',

  help: {
    name: 'the name of the system in reports, e.g. name: Orders service',
    nodes: 'number of nodes, or their names, e.g. [n1, n2, n3, lb]',
    readyWithin: 'how long the system may take to start',
    get: 'how to get the program',
    or: 'a program that takes the same arguments',
    on: 'the node to ask; without it, all are asked',
    copies: 'how many copies of the program run for each client group',
    atOnce: 'requests that one copy works on at the same time',
    node: 'the only node that clients use',
    port: 'the name of the port to ask',
    header: 'value of the header',
    because: 'the reason for the rule',
    setting: (name: string) => `the setting ${name} of the system`,
  },

  parts: {
    run: 'the command of each process of a node',
    ports: 'a name for each port that a node listens on',
    client: 'how a client writes and reads',
    write: 'the request that writes a value',
    pattern: 'a regular expression for the answer',
    term: 'the number of the term',
    value: 'the value that was read',
  },

  names: {
    noCommand: 'run has no command',
    notFileName: (file: string) => `"${file}" is not the name of a file in the node's folder`,
    takenByNode: (name: string) => `"${name}" is already the name of a node`,
    notName: (value: string, rule: string) => `${value} is not ${rule}`,
    givenTwice: (name: string) => `"${name}" is given twice`,
    takenBySupport: (name: string) => `"${name}" is already a support node`,
    reserved: (name: string) => `"${name}" has a meaning in placeholders`,
    notProgram: (value: string) => `${value} is not the name of a program`,
    takenByProcess: (name: string) => `"${name}" is already a process of run`,
    notWord: (name: string) => `"${name}" is not a name of letters, digits and _`,
    takenByPlaceholder: (name: string) => `"${name}" already has a meaning in placeholders`,
    allOrOthers: "all and others can't be used together",
  },

  requests: {
    madeByProgram: 'a client program makes the requests itself',
    onlyForProgram: (key: string) => `${key} is for a client program`,
    noProgram: 'the command of the client program is missing',
    noValue: 'the request has no ${value}, so every write will look lost',
    noKey: 'the request has no ${key}, so it always reads the same value',
    httpOrSend: "http and send can't be used together",
    noRequest: 'the request is missing: http, or send for text over TCP',
    lineEnd: 'outside double quotes, a line end such as \\r is sent as a backslash and a letter',
    onlyForHttp: (key: string) => `${key} is for http requests: with send, write the whole text there`,
    notMethodAndPath: (value: string) => `${value} is not a method and a path`,
    emptyPattern: 'an empty pattern matches every answer',
    invalidPattern: (problem: string) => `this is not a valid regular expression: ${problem}`,
    noGroup: (what: string) => `the pattern has no group in parentheses for ${what}`,
  },

  rules: {
    broken: (system: string, rule: string) => `${system} requires ${rule}`,
    brokenBecause: (system: string, rule: string, reason: string) => `${system} requires ${rule}: ${reason}`,
    notComparison: (value: string, operators: readonly string[]) =>
      `${value} is not one comparison with ${operators.join(', ')}`,
    unknownTerm: (name: string) =>
      `"${name}" is neither an amount nor a setting with numbers. Each side is a sum (+) of these, which a number can multiply (2 * ttl)`,
    mixedKinds: 'the rule mixes durations, sizes and plain numbers',
  },

  settings: {
    tooFewChoices: 'a list of choices needs at least two words',
    notDefault: (value: string) => `${value} is not a valid default`,
    unknownKind: (value: string) =>
      `${value} is neither a duration, a size, a whole number, true nor false. For a word, list the words to choose from`,
  },

  texts: {
    notText: (value: string, needsQuotes: boolean) =>
      `${value} where a text was expected${needsQuotes ? ': inside braces and brackets, a text with ${…} needs quotes' : ''}`,
    unknownPlaceholder: (name: string) => `\${${name}} has no value: there is no such port, setting or value`,
    nul: "a command can't contain the character NUL",
    openQuote:
      'the command has a quote that is not closed, or ends with a backslash. Write an apostrophe as in a shell: "Bob\'s"',
    shellSyntax: (word: string) =>
      `no shell runs this command, so the program gets ${word} as an argument. Use sh -c '…' for a shell, or quote the word`,
  },

  faults: {
    oneProcess: 'the nodes of this system have only one process: leave out process',
    sharedFolder: "disk: empty can't be limited to one process, because the processes of a node share its folder",
    unknownProcess: (system: string, name: string, known: readonly string[]) =>
      `${system} has no process "${name}", only ${known.join(', ')}. To name a program that one of them starts, list it in the description under children`,
    notOnTarget: (nodes: readonly string[], process: string) =>
      `the target can be ${nodes.join(', ')}, where ${process} doesn't run`,
  },
}
