/** A short plan for each kind of system. Their faults need the platform: to find processes, and who has dialed. */

/**
 * The objective is wide, so that a request that is sent a little late doesn't make the run invalid. Clients find the
 * leader in the warm-up: in so short a baseline, two refusals by followers would count as a bad service.
 */
export const planFor = (cluster: string, timeline: string, expectation: string, faultsS = 4): string => `
faultline: 1
title: on each platform
cluster: ${cluster}
load: { rate: 20/s }
phases: { warmup: 1s, baseline: 1s, faults: ${faultsS}s, recovery: until recovered or 7s, hold: 1s }
slos: [{ name: availability, objective: 99%, good: { within: 4s } }]
timeline: [${timeline}]
expect: [${expectation}]
`

export const CLUSTERS = {
  'a cluster': '{ nodes: 3 }',
  'a described cluster': '{ system: http-service }',
  'the shop': '{ system: shop }',
}
