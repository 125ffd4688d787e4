/** The links of containers: their stand-ins, and the fault `unresolvable`. */

export const containerLinks = {
  standInExited: (service: string, code: number) =>
    `Faultline’s stand-in for ${service}, the container that passes on its connections, exited with code ${code}`,
  standInLost: (service: string) =>
    `Faultline lost its connection to the stand-in for ${service}, the container that passes on its connections. Check that the container engine is still running`,
  unknownLink: (from: string, to: string, port: number) =>
    `${from} connected to ${to} on port ${port}. The plan doesn’t have that link, so no fault on links reached it. Faultline has added it to what it knows of the project: run the plan again.`,
}
