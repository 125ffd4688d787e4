/** The parts that a team keeps beside its description. */
export const ownParts = {
  unreadable: (reference: string, reason: string) => `the part ${reference} can't be read: ${reason}`,
  wrong: (reference: string, line: number, column: number, problem: string, suggestion: string | null, more: number) =>
    `the part ${reference} has an error in line ${line}, column ${column}: ${problem}${suggestion === null ? '' : ` → ${suggestion}`}${more === 0 ? '' : ` (and ${more} more)`}`,
  hasServices: "a part describes one server with ports and run, so it can't have services",
  from: (file: string) => `from the part ${file}`,
}
