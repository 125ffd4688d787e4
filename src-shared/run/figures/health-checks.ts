/** Recognizes health checks among the calls on a link, for the judge and for `system try`. */

const HEALTH_CHECK =
  /^(GET|HEAD|OPTIONS) .*\/_*(health\w*|health-check|ready\w*|readiness|live(z|ness)?|alive|ping)\/?$/i

/** Whether a route has one of the usual names of a health check, such as `GET /healthz`. */
export const isNamedAsCheck = (route: string): boolean => HEALTH_CHECK.test(route)
