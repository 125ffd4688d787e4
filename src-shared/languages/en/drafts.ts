/** Descriptions that are drafted from compose files, Procfiles and `curl` commands. */
import { grammar } from './grammar'

export const drafts = {
  header: (files: string[]) =>
    `Drafted from ${grammar.and(files)}. \`faultline handbook services\` explains the keys, and \`faultline handbook drafts\` what a draft assumes.`,
  sampleVariables: (file: string) => `There is no .env, so the variables come from ${file}.`,
  resolve: (doubts: number) => `Check the ${doubts === 1 ? 'line' : `${doubts} lines`} marked TODO.`,
  export: (variables: string[]) => `Set ${grammar.and(variables)} in your environment.`,
  copied: 'Secrets that were not recognized may have been copied, so read the draft before you share it.',
  paste: 'Paste the text, then press Ctrl-D.',
  input: 'standard input',
  withheld: {
    remark: (reason: string) => `Not sent: ${reason}. Remove \`weight: 0\` to add it to the mix.`,
    deletes: 'its method is DELETE',
    named: (word: string) => `the word "${word}" suggests that it removes or ends something`,
    password: 'it seems to change a password',
    statement: (words: string) => `it has the statement "${words}"`,
    existing: 'it may change something that the load has not created',
    forOperators: (word: string) => `"${word}" in its path suggests a command for operators`,
    unknown: 'it is a command without data, and nothing shows what it changes',
    needsWithheld: 'it needs another request that is not sent',
  },
  leftOut: {
    withheld: (names: string[], more: number) =>
      `The load leaves out requests that may harm your data: ${grammar.and(more > 0 ? [...names, `${more} more`] : names)}. Check each one that has the weight 0.`,
    existing: (names: string[], more: number) =>
      `Left out requests that the description already has: ${grammar.and(more > 0 ? [...names, `${more} more`] : names)}.`,
    profiles: (services: string[], profiles: string[]) =>
      `Left out ${grammar.and(services)}, whose profile is not active. To include a profile, draft again with COMPOSE_PROFILES=${profiles.join(',')}.`,
    file: (path: string) => `Left out ${path}, which could not be read.`,
    remoteFile: (url: string) => `Left out ${url}: a draft contacts no other host.`,
    unnamedFile: (path: string) =>
      `Left out ${path}, which Compose reads by default. To merge it, name it with --from.`,
    noBase: (service: string) =>
      `Left out what is inherited from ${service}: \`extends\` names a service that doesn't exist.`,
    keys: (keys: string[]) => `Left out keys that only apply to containers: ${keys.join(', ')}.`,
    images: (services: string[]) =>
      `Left out ${grammar.and(services)}. Faultline doesn't start containers, so a draft has only the images that your services refer to. To run such a service, name its command with --run.`,
    steps: (services: string[]) =>
      `Left out ${grammar.and(services)}. Faultline doesn't start containers, so it can't run a step that is an image. Name the step's command with --run.`,
    databases: (services: string[]) => `Left out ${grammar.and(services)}: your services use another SQL database.`,
    noReplicas: (services: string[]) => `Left out ${grammar.and(services)}, whose number of replicas is 0.`,
    composeFailed:
      'Faultline read the files itself, because Docker Compose failed or could not be used for them. `docker compose config` shows whether they have errors.',
    tooMany: (count: number, max: number) =>
      `The draft has ${count} services, and a description can have ${max}. Delete those that you don't need.`,
    beyondLimit: (count: number, max: number) =>
      `Left out ${count === 1 ? '1 request' : `${count} requests`}: a description has room for at most ${max}, and for fewer large ones.`,
  },
  problems: {
    unknown: (file: string) => `${file} has no services and no requests.`,
    kinds:
      'A draft needs a compose file, a Procfile, a package.json with a start script, an OpenAPI file, a Postman collection, a HAR file, or a file with lines that begin with curl.',
    notYaml: (file: string, reason: string) => `${file} is not valid YAML: ${reason}`,
    largerThan: (file: string, size: string) => `${file} is larger than ${size}.`,
    unreadable: (file: string, reason: string) => `Could not read ${file}: ${reason}`,
    twice: (service: string) => `The service ${service} is defined twice. Rename one of the two.`,
    tooMany: (max: number) => `The files have more than ${max} services, which is too many for a draft.`,
    noAnchor: (name: string) => `no anchor &${name} comes before its alias`,
    keyTwice: (key: string) => `a map has the key ${key} twice`,
    notCompose: (file: string, path: string) => `${file} is not a valid compose file. Check ${path}.`,
    cycle: (file: string) => `In ${file}, \`include\` or \`extends\` has a cycle, or more than 20 levels.`,
    expands: (file: string) => `The aliases, variables and included files of ${file} expand to more than 4 MiB.`,
    notCommand: '--run needs the name of a service and its command, on one line.',
    commandLike: "Write it like this: --run 'web=npm start'",
    openQuote: (file: string, number: number) => `Command ${number} in ${file} has a quote that is not closed.`,
    notRequest: (line: number) => `Line ${line} is not a request. Write a method and a path, such as GET /orders.`,
    notJson: (line: number) => `The body in line ${line} is not valid JSON. Put names and texts in double quotes.`,
    noUrl: (file: string, number: number) =>
      `Command ${number} in ${file} has no URL with a host, such as http://localhost:8080/orders.`,
  },
  doubts: {
    nameCommand: (service: string) =>
      `No command was found in the compose file or a Dockerfile. Write it here, or draft again with --run '${service}=COMMAND'.`,
    outsideContainer:
      'This command runs on your computer, not in a container. Check its paths, and install what it needs.',
    containerPaths: (variables: string[]) =>
      `Not copied, because their paths exist only in the container: ${variables.join(', ')}.`,
    initScripts: (files: string[]) => `These scripts of the container are not loaded: ${files.join(', ')}.`,
    guessedStep: 'Its name suggests that it runs once and exits. If it keeps running, remove `once`.',
    otherPort: (service: string, port: number) =>
      `It also uses port ${port} of ${service}. Links lead to only one port of a service, so no fault reaches these calls.`,
    publishedPort: (service: string, port: number) =>
      `No variable has the address of ${service}, so its link listens at localhost:${port}, in place of the container. Stop that container before a run.`,
    noEntrance: 'No service seems to speak HTTP. Add your application with --run, or write the service in `to`.',
    container: (image: string, service: string) =>
      `Faultline doesn't start containers. Start ${image} with \`docker compose up -d ${service}\`, or replace \`at\` with \`run\`.`,
    unpublished: (image: string) =>
      `Faultline doesn't start containers. Publish a port of ${image} and write its address, or replace \`at\` with \`run\`.`,
    partSettings: (part: string, ignored: string[]) =>
      `${part} starts with its own settings and data. These were not copied: ${ignored.join(', ')}.`,
    noDockerfile:
      'Its Dockerfile could not be read, or lacks the stage in `target`. Add the variables that the image sets.',
    mounts: (paths: string[]) =>
      `Its container mounts ${grammar.and(paths)}. Check that the program finds these files, and that a run may change them.`,
    ownPort: (variable: string, port: number) =>
      `Faultline passes a free port in ${variable}. If this service always listens on ${port}, add \`port: ${port}\`.`,
    guessedPort: (variable: string, service: string) =>
      `${variable} is a guess. If the service always uses the usual port of ${service}, give its link that port: \`calls: { ${service}: PORT }\`.`,
    addedPort: (variable: string, service: string) =>
      `${variable} had only the host of ${service}, and now has host:port. Check that the service accepts that.`,
    missingStep: (step: string) =>
      `It waits for the step ${step}, which is an image and doesn't run. Draft again with --run '${step}=COMMAND'.`,
    cutCommand:
      "Compose uses no shell, so this command ends before its first operator, such as `&&`. To run the rest too, write `sh -c '…'`.",
    fixedPort: (service: string, port: number) =>
      `Start it with 127.0.0.1:${port} as the address of ${service}, or no fault reaches that link. A container needs the host's network for that.`,
    noAddress: (service: string) =>
      `It depends on ${service}, but no variable has that address. Pass \${${service}} to it, or faults can't reach that link.`,
    outside: (host: string) =>
      `It may call ${host}, which then gets real traffic during a run. To inject faults there, add a service with \`at\`.`,
    freshPart: (address: string) =>
      `Each run gets a fresh, empty server in place of the one at ${address}. To use yours, write \`at: ${address}\` instead.`,
    guessedProcess: (variable: string, address: string) =>
      `${variable} had ${address}, and now leads to this process, which is a guess. Check that, and that the process listens on PORT.`,
    maybeProcess: (address: string, processes: string[]) =>
      `No file says what listens at ${address}. If it is one of your processes (${processes.join(', ')}), use that name in the variables, remove its \`port: none\` if it has one, and delete this service. Otherwise it must already be running.`,
    random: (name: string | null) =>
      `${name === null ? 'A value in this request' : `The value of ${name}`} looks random. If it is a secret, replace it with \${env.NAME}. If it is valid only once, remove the request.`,
    unlisted: (address: string) =>
      `No process starts a server at ${address}, so it must already be running. Rename this service.`,
    remote: (host: string) => `The load goes to ${host}. Make sure that this is a system that you may test.`,
    otherTarget: (host: string) => `No service is known at ${host}. Check \`to\`.`,
    fixedId: 'This path has a fixed id. To use fresh ones, `keep` the id in the request that creates it.',
    moreRequests: 'The line has several requests. Only the first one was copied.',
    upload: 'Uploads and multipart forms were not copied. Write the body by hand.',
    bodyFile: (file: string) => `The body is in ${file}, which could not be read.`,
    noRequests: 'Replace this with the requests of your users: record them, or add them as curl commands.',
  },
}
