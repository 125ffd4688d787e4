/** A compose project in a description: its key, what the lab can't run of it, and the question whether to trust it. */
import { listed } from './grammar'

export const composed = {
  help: {
    compose: 'a compose file whose services run as containers, or a map with files, profiles, without and empty',
    files: 'the compose files, relative to this file. Later ones override earlier ones',
    profiles: 'the profiles of the project whose services start too',
    without: "the services of the project that don't start",
    empty: 'mounted folders that begin empty in each run, instead of as a copy, such as ./pgdata',
  },

  read: {
    notHere: "the compose project can't be looked up here",
    noFile: (file: string) => `there is no compose file ${file}`,
    invalid: (path: string) => `the compose project has a value that Faultline can't read: ${path}`,
    notInProject: (name: string, keys: readonly string[]) =>
      `${name} is not among the services that the compose project starts: ${listed(keys)}`,
    nothingStarts: 'the compose project starts no service. If its services have profiles, name one under profiles',
    tooMany: (count: number, most: number) =>
      `the compose project starts ${count} services, and the lab runs at most ${most}. Name those that you can spare under without`,
    tooManyReplicas: (name: string, count: number, most: number) =>
      `${name} has ${count} replicas, and the lab runs at most ${most}. Write services: { ${name}: { replicas: ${most} } } in a description`,
    cannotRun: (obstacle: string, key: string, name: string) =>
      `${obstacle}. In a description, leave it out with compose: { without: [${key}] }, or run it as a local process with services: { ${name}: { run: COMMAND } }`,
    noContainer: (name: string) =>
      `the compose project starts no service ${name}. A service that only the description has needs run, use, at or answers`,
    notOfContainer: (key: string, name: string) =>
      `${name} is a container, so it can't have ${key}. To run it as a local process instead, add run`,
    callsAreNames: 'a container reaches other services by their names, so its calls are a list of names',
    isStep: (name: string) =>
      `${name} runs once, because another service waits for its completion. So it gets no calls or requests`,
    needsPort: (name: string) =>
      `the compose file names no port of ${name}. Write the one on which its container listens`,
    assumedPort: (name: string, port: number) =>
      `the compose file names no port of ${name}, so containers reach it at port ${port}. If they use another one, write it as port`,
    noProxy: (caller: string, called: string) =>
      `${caller} is a container, so its calls to the HTTPS address of ${called} would pass no link`,
    hostOfStandIn: (host: string, name: string) =>
      `only local processes get these answers for ${host}; containers reach the real host. Give them \${${name}.url} in a variable instead`,
    namesItself: (name: string) =>
      `${name} tells its clients an address on 127.0.0.1, which containers can't reach. Run it as a container of the project`,
  },

  obstacles: {
    hostNetwork: (key: string) =>
      `${key} has network_mode: host, so it would take this computer's ports, and its calls would pass no link`,
    otherContainer: (key: string, setting: string) =>
      `${key} uses a container outside the project (${setting}), and the lab leaves your containers alone`,
    outerNetwork: (key: string, network: string, driver: string) =>
      `${key} is on the ${driver} network ${network}, so it would appear on your real network`,
    provider: (key: string, type: string) =>
      `${key} is made by the provider ${type}, and the lab can neither copy nor remove what that creates`,
    models: (key: string) => `${key} uses models of Docker Model Runner, which the lab can't start or remove`,
  },

  secretVariable: (service: string, name: string) =>
    `${name} of ${service} contains a secret, and plans are stored with their runs. Set it under env in the description, with \${env.NAME} for the secret`,
}
