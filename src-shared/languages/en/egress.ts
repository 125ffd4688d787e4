/** The hosts outside a system: those that it names, those that its containers may reach, and those that were stopped. */
export const egress = {
  notHost:
    'not a valid outside host. Write a name or an IPv4 address, with or without a port, or all. Containers know this computer as host.docker.internal',
  stopped: (service: string, host: string) =>
    `${service} tried to reach ${host}, which is outside the project, and the lab stopped it.`,
  unreachable: (service: string, host: string, place: string) =>
    `${service} has ${host} in ${place}. That is outside the project, so the lab stops any call to it.`,
  allow: (count: number, key: string) =>
    `If the load may reach ${count === 1 ? 'that host' : 'these hosts'}, write \`${key}\` in the description, such as a system.yaml beside the compose file.`,
  triedAddress: (service: string) =>
    `${service} tried to reach an IP address outside the project, and the lab stopped it.`,
  allowAddress: (key: string) =>
    `If the load may reach it, pass the address in a variable and list it in allow, or write \`${key}\` in the description.`,
  helperEnded: 'A container of Faultline that handles the calls to outside hosts has ended unexpectedly.',

  disclosure: {
    closed: 'its containers reach nothing outside the project, except for the hosts in allow under compose',
    open: "its containers can reach this computer's networks and the internet, as under docker compose up",
    allowed: "allowed. The load may reach it, and the lab can't protect its data",
    stopped: 'outside the project. The lab stops calls to it',
    stoppedHere: 'this computer. The lab stops calls to it',
    extraHosts: 'these names lead out of the project. The lab stops calls to those that are not allowed',
    thisComputer: "this computer. If the service uses a server here, the lab can't protect that server's data",
    outside: "outside the lab. If the service calls it, the lab can't protect its data",
  },
}
