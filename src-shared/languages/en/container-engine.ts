/** Finding Docker or Podman and Compose, and what goes wrong when Faultline talks to them. */

export const containerEngine = {
  none: 'No running Docker or Podman was found.',
  install: 'Install Docker (https://docs.docker.com/get-docker/) or Podman (https://podman.io).',
  startDocker: 'Start Docker: open Docker Desktop, or run `colima start` or `sudo systemctl start docker`.',
  startPodman: (command: string) => `Start Podman’s service with \`${command}\`.`,
  getAccess: 'Add your user to the group `docker` and log in again, or use rootless Docker or Podman.',
  checkElsewhere: 'Check that `docker version` reaches that engine.',
  elsewhere: (endpoint: string) =>
    `The container engine at ${endpoint} is on another computer. Faultline uses such an engine only if you name it.`,
  nameIt: (name: string) => `To use it, set \`FAULTLINE_ENGINE=${name}\`.`,
  unknownContext: (name: string) => `Docker has no context named “${name}”.`,
  listContexts: '`docker context ls` lists the contexts. An endpoint begins with unix://, tcp:// or ssh://.',
  tooOld: (name: string, version: string) => `${name} ${version} is too old.`,
  update: 'Install Docker 20.10, Podman 4 or a later version.',

  unreachable: (endpoint: string, reason: string) =>
    `The container engine at ${endpoint} can’t be reached (${reason}).`,
  late: (endpoint: string, call: string, seconds: number) =>
    `The container engine at ${endpoint} did not answer ${call} within ${seconds} s.`,
  refused: (call: string, status: number, reason: string) =>
    `The container engine refused ${call} with status ${status}: ${reason}`,
  unexpected: (call: string, reason: string) => `The container engine gave an unexpected answer to ${call}: ${reason}`,
  cannotDial: (port: number, reason: string) => `Could not connect to port ${port} of a container: ${reason}`,

  noCompose: 'Docker Compose was not found.',
  otherCompose: (found: string) => `Faultline needs Docker Compose 2 or later, and found only ${found}.`,
  installCompose: 'Install Docker Compose (https://docs.docker.com/compose/install/). It also works with Podman.',
  composeFailed: (command: string, output: string) => `\`docker compose ${command}\` failed:\n${output}`,
  invalidProject: (file: string, reason: string) => `Compose can’t read ${file}: ${reason}`,
  badVariables: (file: string, line: number | null) =>
    `${file} has an error ${line === null ? 'in a value' : `in or before line ${line}`}. Each line must be NAME=value, with closed quotes, and with $$ for a $.`,
  remoteFiles: (file: string) =>
    `${file} includes a file from a Git repository or a registry. Faultline doesn’t fetch such files.`,
  copyRemoteFiles: 'Download that file, and include it by its path.',

  doctor: {
    engine: 'container engine',
    image: 'stand-in image',
    Docker: (version: string, endpoint: string) => `Docker ${version} (${endpoint})`,
    Podman: (version: string, endpoint: string) => `Podman ${version} (${endpoint})`,
    optional: 'Only compose projects need it.',
    pulled: (image: string) =>
      `The first run of a compose project pulls ${image}. Without a registry, set FAULTLINE_STAND_IN_IMAGE to another image that has Node.`,
    containers: (services: readonly string[]) => `containers for ${services.join(', ')}`,
  },
}
