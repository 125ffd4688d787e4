/** Errors in single values of a plan: quantities, conditions and targets. */

export const planValues = {
  condition: {
    noRelation: (text: string) => `"${text}" does not begin with one of < <= > >= == !=`,
    notShare: (text: string, name: string) => `"${text}": ${name} lies between 0% and 100%`,
    negative: (text: string, name: string) => `"${text}": ${name} is never negative`,
    noUnit: (text: string, percent: string) =>
      `"${text}" has no unit: a ratio is written as a percentage, like ${percent}`,
    notCount: (text: string) => `"${text}" is not a count (a whole number without unit)`,
    wordsCompared: (relation: string) => `"${relation}" can't compare words: use == or !=`,
    notOneOf: (text: string, words: readonly string[]) => `"${text}" is not one of ${words.join(', ')}`,
    form: (text: string) => `"${text}" is not of the form METRIC OP VALUE [for DURATION]`,
    unknownMetric: (metric: string, liveMetricNames: readonly string[]) =>
      `there is no metric "${metric}" during a run (metrics are ${liveMetricNames.join(', ')})`,
    negativeDuration: "the duration of a condition can't be negative",
  },

  field: {
    wholeMilliseconds: 'only whole milliseconds can be set',
    wholeBytes: 'only whole bytes can be written',
    multiplesOf: (whole: string) => `only multiples of ${whole} can be set`,
    notInteger: (node: string) => `${node} is not a whole number`,
    notFlag: (node: string) => `${node} is neither true nor false`,
    emptyText: 'the text is empty',
    tooLong: (maxLength: number) => `longer than ${maxLength} characters`,
    tooSmall: (value: string, min: string) => `${value} is less than ${min}`,
    tooLarge: (value: string, max: string) => `${value} is more than ${max}`,
    emptyValue: 'an empty value',
    list: 'a list',
    map: 'a map',
    notText: (found: string) => `${found} is not text`,
    ambiguous: (found: string, hasComma: boolean) =>
      `${found}: the ${hasComma ? 'comma' : 'point'} can separate thousands or decimals`,
    unlike: (value: string, like: string) => `"${value}" is not ${like}`,
    wrongForm: (value: string, pattern: string) => `"${value}" is not of the form ${pattern}`,
    notOneOf: (found: string, words: readonly string[] | null) =>
      words?.length === 1
        ? `${found} is not possible here: the only value is ${words[0]}`
        : `${found} is not one of ${words?.join(', ') ?? 'the words that are possible here'}`,
    notA: (found: string, kind: string) => `${found} is not ${kind}`,
  },

  units: {
    duration: 'a duration',
    size: 'a size',
    rate: 'a rate',
    percentage: 'a percentage',
    factor: 'a factor',
    noUnit: (text: string, name: string, readings: string) =>
      `"${text}" has no unit: ${name} is written like ${readings}`,
    notQuantity: (text: string, name: string, units: string, usual: string) =>
      `"${text}" is not ${name} (a number and one of ${units}, e.g. 5${usual})`,
    throughput: 'a throughput',
  },

  target: {
    nothingHitYet: (text: string, entry: string) => `"${text}": ${entry} has hit no node so far`,
    tooFewMatch: (text: string, leader: string) => `"${text}": not enough nodes match while ${leader} leads`,
    noneMatches: (text: string, leader: string) => `"${text}" matches no node while ${leader} leads`,
    tooFewMembers: (text: string) => `"${text}": the cluster has too few members left`,
    noNode: (text: string) => `"${text}" matches no node`,
    mixesRoles: (text: string) => `"${text}" combines roles with nodes that may have these roles when the fault begins`,
    sameNodeTwice: (text: string) => `"${text}" may name the same node twice`,
    countDepends: (text: string) => `the number of nodes in "${text}" depends on the leader: write how many you want`,
    leaderUncertain: (text: string) => `"${text}" may or may not include the leader: name the leader separately`,
    atMost: (text: string, most: number) => `"${text}": at most ${most} nodes match`,
    unexpected: (text: string, tokens: string) => `"${text}": "${tokens}" is not expected there`,
    ofMissing: (text: string, next: string) => `"${text}": of is missing after ${next}`,
    unclosed: (text: string) => `"${text}": a parenthesis is not closed`,
    incomplete: (text: string) => `"${text}" ends too early`,
    alone: (text: string, word: string) => `"${text}": ${word} stands alone`,
    onlyOr: (text: string) => `"${text}": "N of (…)" can only be combined with "or"`,
    zoneForm: (text: string) => `"${text}": a zone is written zone(a)`,
    circular: (text: string) => `"${text}" leads back to itself`,
    noNodes: (text: string, root: string) => `"${text}": ${root} acts on no nodes`,
    wrongTarget: (text: string, root: string) => `"${text}": the target of ${root} is wrong`,
    severalLinks: (text: string, root: string) => `"${text}": ${root} acts on links between several nodes`,
    beginsTooEarly: (id: string, id2: string) => `${id} has to begin after ${id2}, whose nodes it uses`,
    notLink: (text: string) =>
      `"${text}" is not a link: write n1->n2, n1<->n2, leader->*, *->leader or zone(a)->zone(b)`,
    noSuchLink: (text: string) => `"${text}": there is no such link`,
    noFollower: 'a cluster of one voter has no follower',
    noMinority: (voters: number, kind: string) =>
      `a cluster of ${voters} has no ${kind}: a minority needs at least 3 voters`,
    noLinks: 'a cluster of one node has no links',
    zoneLinkEnd: (text: string, end: string) =>
      `"${text}": links of a zone end in zones, nodes or *, because ${end} may be in the zone`,
    noZone: (name: string, zones: readonly string[]) =>
      `there is no zone "${name}" (${zones.length === 0 ? 'no node has a zone' : `the zones are ${zones.join(', ')}`})`,
    noFault: (id: string, ids: readonly string[]) =>
      `the timeline has no fault "${id}"${ids.length === 0 ? '' : ` (${ids.join(', ')})`}`,
    unknownNode: (id: string, ids: readonly string[]) =>
      `there is no node "${id}" (nodes are ${ids.length > 6 ? `${ids[0]} to ${ids.at(-1)}` : ids.join(', ')})`,
    noSuchFollower: (name: string, followers: number) =>
      `there is no "${name}": the cluster has ${followers === 1 ? 'one follower' : `${followers} followers`}`,
    toItself: (text: string, isAll: boolean) =>
      `"${text}" is a link from ${isAll ? 'all nodes to all nodes' : 'a node to itself'}`,
    mayBeThatNode: (text: string, role: string) =>
      `"${text}": ${role === 'leader' ? 'the leader' : role} may be that node: use * or another role as the other end`,
  },
}
