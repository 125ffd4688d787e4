/** The spelling by which descriptions and the HTTPS proxy compare hosts. */

/** Returns the name in lower case, and without a final dot. */
export const normalHost = (host: string): string => host.toLowerCase().replace(/(?<=.)\.$/, '')
