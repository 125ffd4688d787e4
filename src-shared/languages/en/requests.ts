/** Named requests: their keys, problems in them, and the files and secrets that they need. */
import { listed } from './grammar'

export const requests = {
  help: {
    requests: 'the requests of users, each with a name',
    http: 'the method and the path of the request',
    to: 'the service that gets the request',
    read: 'whether the request changes nothing; by default true for GET, HEAD, OPTIONS and GraphQL queries',
    idempotent: 'whether the request may be repeated while its outcome is unknown',
    setup: 'whether the request is sent only when another one needs a value that it keeps, as a login is',
    weight: 'its share of the load if a plan has no mix; with 0, it is sent only if a mix names it',
    redirect: 'the path to which a good answer redirects; * stands for a segment',
    https: 'whether all requests use HTTPS',
    ca: 'a PEM file with the certificates to trust',
    insecure: 'whether any certificate is accepted',
  },

  read: {
    notRpcError: (value: string) => `${value} is neither the code of an error nor the path of a field`,
    notName: (name: string) => `"${name}" is not a valid name: use a letter, then letters, digits, _ and -`,
    unknownPlaceholder: (name: string) =>
      `\${${name}} has no value: no request keeps it, and there is no such list or setting`,
    notList: (value: string) => `${value} is neither a list with items nor the name of a file`,
    notItem: (value: string) => `${value} is not a text or a number`,
    otherColumns: 'this item has other keys than the first one',
    notHeaderName: (name: string) => `"${name}" is not a valid name of a header`,
    framingHeader: (name: string) => `${name} is ignored: the client sends the real length of the body`,
    lineEndInHeader: "a header can't contain a line end",
    wholeUrl: 'write only the path here. The address belongs to the service, and to: chooses the service',
    twoBodies: (first: string, second: string) => `${first} and ${second} can't be used together`,
    bodyIsText: 'body is a text. Use json to send this value as JSON',
    jsonInQuotes: 'this would be sent as one JSON string. Remove the quotes around it, or use body',
    placeholderInKey: "a key in json can't have a placeholder. Write the JSON as a text in body",
    tooLarge: 'this value is too large or too deeply nested',
    notStatus: (value: string) =>
      `${value} is not a status such as 201, 2xx or 200-204. Use contains or has for the content of the answer`,
    notField: (value: string) => `${value} is not the path of a JSON field`,
    keepNeedsName: (value: string) => `${value} can't be the name of a placeholder. Give the kept value another name`,
    onePlace: (places: readonly string[]) => `name one place of the value: ${listed(places, 'or')}`,
    allCookies: 'cookies keeps all of them. Use cookie for a single one',
    noStar: 'the pattern needs a * in place of the segment to keep',
    placeholderInPattern: "redirect can't have a placeholder. Write * for a segment that varies",
    weightOfSetup: "weight and setup can't be used together: a request for setup is sent when another one needs it",
    noWeight: 'no request would be sent, because each has setup or weight: 0',
    noSuchRequest: (name: string) => `there is no request "${name}"`,
    neverAfter: (name: string) => `the request can never be sent: it comes after ${name}, which can't be sent first`,
    onlyForHttp: (key: string) => `${key} is only for requests with http. A client program gets json`,
    setupKeepsNothing: 'the request would never be sent: with setup, it has to keep a value that others need',
    onlySetup: 'no request would be sent, because all of them have setup',
    noServices: 'to chooses a service, and this description has none',
    whichService: (names: readonly string[]) => `the request could go to ${listed(names, 'or')}. Choose one with to`,
    neverKept: (name: string) =>
      `the request can never be sent: it needs \${${name}}, and no request that keeps this value can be sent first`,
    forgetsUnused: (name: string) => `the request doesn't use a kept value "${name}", so it can't forget one`,
    caOrInsecure: "ca and insecure can't be used together",
  },

  plan: {
    noFallback: 'fallback reads the local value of a key, and named requests have none',
    noValueSize: 'valueSize has no effect: named requests send the bodies of their description',
  },

  secrets: {
    unset: (names: readonly string[]) =>
      `The description needs the environment ${names.length === 1 ? 'variable' : 'variables'} ${listed(names)}, which ${names.length === 1 ? 'has' : 'have'} no value.`,
    inArgument: (name: string) =>
      `everyone on this computer can see \${env.${name}} in the list of processes. Let the program read it from its environment`,
    set: (name: string) => `Start Faultline from a shell after export ${name}=…`,
  },

  needsWithheld: (name: string, needed: string) =>
    `The request ${name} needs ${needed}, which has weight: 0. Name ${needed} in the mix too, or remove its weight.`,
  files: {
    unreadable: (file: string, key: string, reason: string) => `Could not read ${file} (${key}): ${reason}`,
    relative: 'The path is relative to the folder of the description.',
    notText: (file: string, problem: string) => `${file} ${problem}`,
    tooLarge: (file: string, megabytes: number) => `${file} is larger than ${megabytes} MB.`,
    spreadsheet: (file: string) => `${file} is a spreadsheet. Save it as CSV.`,
    invalid: (file: string, line: number) =>
      `${file} is not valid CSV: a quotation mark in line ${line} or before it is misplaced or not closed.`,
    empty: (file: string) => `${file} has no values. The first line of a CSV file names its columns.`,
    noColumn: (file: string, column: string, columns: readonly string[]) =>
      `${file} has no column "${column}". It has the columns ${listed(columns.map((one) => `"${one}"`))}.`,
    twoColumns: (file: string, column: string) => `${file} has two columns named "${column}".`,
    whichColumn: (file: string, list: string, column: string) =>
      `${file} has several columns. Name one, such as \${${list}.${column}}.`,
    otherWidth: (file: string, line: number, cells: number, columns: number) =>
      `Line ${line} of ${file} has ${cells} ${cells === 1 ? 'value' : 'values'} for ${columns} ${columns === 1 ? 'column' : 'columns'}.`,
    quoteCells: 'Put a value in double quotes if it contains the separator.',
    tooMuch: (kilobytes: number) => `The requests and lists of the description are larger than ${kilobytes} KB.`,
    useFiles: 'Move long lists to CSV files, and long bodies to a list in a file.',
    noCertificate: (file: string) => `${file} contains no certificate.`,
  },
}
