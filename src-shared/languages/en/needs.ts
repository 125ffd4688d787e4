/** Why a plan can't use a fault or a metric with its system or its requests. */

export const needs = {
  noKeys: (metric: string) => `${metric} is checked on keys that are written and read, and named requests have none`,
  faultOfKeys: (fault: string) => `${fault} changes the values that are written to keys, and named requests have none`,
  noHttpLink: (what: string) =>
    `${what} needs a service that calls another one over HTTP; if one does, write \`speaks: http\` at the called service`,
  noCountedLink: (metric: string) =>
    `${metric} needs a service that calls another one over HTTP, or a database; if one does, write \`speaks: http\`, postgresql, mysql or redis at the called service`,
  notOnServices: (fault: string) => `${fault} needs Faultline's own nodes, and this plan runs services`,
  linkMissing: (metric: string, links: readonly string[]) => `${metric} needs a link: ${links.join(', ')}`,
  unknownLink: (link: string, links: readonly string[]) =>
    `there is no link ${link}; calls are counted on ${links.join(', ')}`,
  notCounted: (link: string, links: readonly string[]) =>
    `the protocol of ${link} is not known, so name it with \`speaks\` at the called service; calls are counted on ${links.join(', ')}`,
  notFactor: (text: string) => `"${text}" is not a number without a unit, such as 1.5`,
  linkOnly: (metric: string) => `link is only valid with metric: calls, but the metric is ${metric}`,
}
