/**
 * Checks JUnit XML by the rules of `junit-10.xsd`, with which Jenkins' xunit plugin validates a file before it reads
 * it. All versions of that schema are covered: older ones accept times with up to three decimals only.
 */
interface Rule {
  required: string[]
  optional: string[]
  children: string[]
  hasText?: true
}

const TEXT = { required: [], optional: ['type', 'message'], children: [], hasText: true } as const satisfies Rule

const rules: Record<string, Rule> = {
  testsuites: { required: [], optional: ['name', 'time', 'tests', 'failures', 'errors'], children: ['testsuite'] },
  testsuite: {
    required: ['name', 'tests', 'failures', 'errors'],
    optional: ['group', 'time', 'skipped', 'timestamp', 'hostname', 'id', 'package', 'file', 'log', 'url'],
    children: ['testsuite', 'properties', 'testcase', 'system-out', 'system-err'],
  },
  testcase: {
    required: ['name'],
    optional: ['time', 'classname', 'group'],
    children: ['skipped', 'error', 'failure', 'system-out', 'system-err'],
  },
  properties: { required: [], optional: [], children: ['property'] },
  property: { required: ['name', 'value'], optional: [], children: [] },
  skipped: TEXT,
  error: TEXT,
  failure: TEXT,
}

const TIME = /^\d+(\.\d{0,3})?$/

/** Returns what the schema refuses; none = the file is valid. */
export function schemaProblems(xml: string): string[] {
  const problems: string[] = []
  const open: string[] = []
  for (const [, text, closing, name, attributes, empty] of xml
    .replace(/^<\?xml[^>]*\?>/, '')
    .matchAll(/([^<]*)<(\/?)([\w-]+)((?:\s+[\w-]+="[^"<]*")*)\s*(\/?)>/g)) {
    const parent = open.at(-1)
    if (text!.trim() !== '' && rules[parent ?? '']?.hasText !== true) problems.push(`text in ${parent}: ${text}`)
    if (closing !== '') {
      if (open.pop() !== name) problems.push(`</${name}> closes ${parent}`)
      continue
    }
    const rule = rules[name!]
    if (!rule || (parent === undefined ? name !== 'testsuites' : !rules[parent]?.children.includes(name!)))
      problems.push(`${name} in ${parent}`)
    const present = new Map([...attributes!.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, key, value]) => [key!, value!]))
    for (const key of rule?.required ?? []) if (!present.has(key)) problems.push(`${name} without ${key}`)
    for (const key of present.keys())
      if (rule && ![...rule.required, ...rule.optional].includes(key)) problems.push(`${name} with ${key}`)
    if (present.has('time') && !TIME.test(present.get('time')!))
      problems.push(`${name} with time="${present.get('time')}"`)
    if (empty === '') open.push(name!)
  }
  return [...problems, ...open.map((name) => `${name} is not closed`)]
}
