/** A compose project in a description: its key, what the lab can't run of it, and the question whether to trust it. */
import { listed } from './grammar'

export const composed = {
  help: {
    compose: 'a compose file whose services run as containers, or a map with files, profiles, without, empty and allow',
    files: 'the compose files, relative to this file. Later ones override earlier ones',
    profiles: 'the profiles of the project whose services start too',
    without: "the services of the project that don't start",
    empty: 'mounted folders that begin empty in each run, instead of as a copy, such as ./pgdata',
    allow: 'the hosts outside the project that its containers may reach, each with or without a port, or all',
  },

  read: {
    notHere: "the compose project can't be looked up here. Save the description as a file, and name it by its path",
    unreadable: (reason: string) => `the compose project can't be read: ${reason}`,
    noFile: (file: string) => `there is no compose file ${file}`,
    notMounted: (path: string) =>
      `no service mounts ${path}, so it can't be under empty. Volumes always begin empty, and needn't be listed`,
    invalid: (path: string) => `the compose project has a value that Faultline can't read: ${path}`,
    notInProject: (name: string, keys: readonly string[]) =>
      `${name} is not among the services that the compose project starts: ${listed(keys)}`,
    nothingStarts: 'the compose project starts no service. If its services have profiles, name one under profiles',
    tooMany: (count: number, most: number) =>
      `the compose project starts ${count} services, and the lab runs at most ${most}. In a description, list those that you can spare in without under compose`,
    tooManyReplicas: (name: string, count: number, most: number) =>
      `${name} has ${count} replicas, and the lab runs at most ${most}. Write services: { ${name}: { replicas: ${most} } } in a description`,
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
      `only local processes get these answers for ${host}; containers don't. Give them \${${name}.url} in a variable instead`,
    namesItself: (name: string) =>
      `${name} tells its clients an address on 127.0.0.1, which containers can't reach. Run it as a container of the project`,
  },

  obstacles: {
    hostNetwork: (key: string) =>
      `${key} has network_mode: host, so it would take this computer's ports, and its calls would pass no link`,
    outside: (key: string, setting: string) =>
      `${key} joins something outside the project (${setting}), and the lab leaves your containers and networks alone`,
    mountType: (key: string, type: string) =>
      `${key} has a mount of the type ${type}, which the lab can't copy or replace`,
    sharesAbsent: (key: string, other: string) =>
      `${key} shares the network, processes or volumes of ${other}, which doesn't run as a container here`,
    provider: (key: string) => `${key} has a provider, and the lab can neither copy nor remove what that creates`,
    models: (key: string) => `${key} uses models of Docker Model Runner, which the lab can't start or remove`,
    pre_start: (key: string) => `${key} has pre_start, whose containers the lab couldn't tell from yours`,
    use_api_socket: (key: string) =>
      `${key} has use_api_socket, which would give it your container engine and your registry logins`,
    unknownKey: (key: string, unknown: string) =>
      `${key} has the key ${unknown}, and Faultline doesn't know whether that would touch your own containers or data`,
    withRemedy: (reason: string, key: string, name: string) =>
      `${reason}. In a description, leave it out with without: [${key}] under compose, or run it as a local process with services: { ${name}: { run: COMMAND } }`,
  },

  faults: {
    powerCut: (service: string) =>
      `${service} is a container. The engine keeps its data, so Faultline can't discard what is unsynced`,
    noPowerCut: "all services are containers. The engine keeps their data, so Faultline can't discard what is unsynced",
    emptyDisk: (service: string) => `${service} is a container, and keeps its volumes for the whole run`,
    process: (service: string) => `${service} is a container, and faults act on all of its processes together`,
  },

  disclosure: {
    context: (folder: string) => `with the files of ${folder}`,
    builtBy: (service: string) => `the image that is built for ${service}`,
    standIns: 'the image of the containers that pass on the calls between your services; pulled if it is missing',
    ofShell: 'the project gets the values that these variables have in your shell',
    outsideEnvFile: "a file outside the project's folder. The project gets the values in it",
    copied: 'each run gets a copy; yours stays as it is',
    copiedWithout: (paths: readonly string[]) =>
      `each run gets a copy without the content of ${listed(paths)}; yours stays as it is`,
    emptyFolder: 'begins empty in each run; yours stays as it is',
    emptyVolumes: 'each run gets new, empty ones; yours stay as they are',
    ownNetwork: 'a new bridge network in each run, without your other containers',
    notLinked: "a container outside the project, which the lab's containers don't reach by this name",
    reads: 'mounted read-only',
    readsVolume: 'your own volume, mounted read-only',
    readsSystem:
      "a folder of the system, mounted read-only. Its sockets and devices still work, so the lab can't protect what is behind them",
    writesSystem:
      "a folder of the system, mounted for writing. The lab can't copy it, so it can't protect what is in it",
    engine:
      "controls your container engine. The lab can't protect your containers, volumes and files from this service. It refuses to start while your own copy of the project runs, or containers with routes for the same proxy",
    socket: "a socket or a device. The lab can't copy it, so it can't protect what is behind it",
    unconfined: "gives access beyond the container. The lab can't protect your data from this service",
    wider: 'more access to this computer than a container usually has',
    extraHosts:
      "these names lead out of the project, and host-gateway is this computer. The lab can't protect the data there",
    buildAccess: 'the steps of the build get this',
    pages: 'to each service with a published port, and the path of its health check; this finds the pages to load',
  },

  notExported: "The links of this compose project are not known yet, so the plan can't be exported.",
  tryFirst: (file: string) => `Run \`faultline system try ${file}\`, which finds them.`,
  changed: (name: string) => `The compose project of ${name} has changed since it was read.`,
  startAgain: 'Start again, so that Faultline reads it and asks whether to run it.',
  secretVariable: (service: string, name: string) =>
    `${name} of ${service} contains a secret, and plans are stored with their runs. Set it under env in the description, with \${env.NAME} for the secret`,
}
