/** What Faultline's own nodes say to people. A node loads only this catalogue, so it imports nothing. */

export const node = {
  from: (node: string, text: string) => `${node}: ${text}`,
  connectionClosed: (sender: string | null, why: string) =>
    `a connection from ${sender ?? 'an unknown sender'} was closed: ${why}`,
  tornTail: (bytes: number) => `the log ended in ${bytes} bytes that were never synced; the node removed them`,
  bitFlip: {
    tooShort: 'no bit of the log was flipped: the log must hold at least two batches',
    flipped: (bit: number, offset: number, file: string) =>
      `bit ${bit} of the byte at ${offset} of ${file} was flipped`,
    restored: (offset: number, file: string) => `the flipped bit in the byte at ${offset} of ${file} was restored`,
  },
  snapshot: {
    sending: (index: number, to: string) =>
      `sending the snapshot up to entry ${index} to ${to}, which needs entries that are no longer in the log`,
    received: (to: string, index: number) => `${to} has received the snapshot up to entry ${index}`,
    unanswered: (to: string, ms: number) => `the snapshot transfer to ${to} was stopped: no answer within ${ms} ms`,
    stopped: (to: string, why: string) =>
      `the snapshot transfer to ${to} was stopped: ${why}; this node checks its snapshot, then ${to} gets it again`,
    arrivedDamaged: 'the data arrived damaged',
    chainDamaged: (why: string) => `the snapshot chain is damaged (${why}); the next snapshot is a full one`,
    receivedDamaged: (why: string) => `a received snapshot was damaged and will be requested again: ${why}`,
  },
  /** why an operator's request is declined. The engine repeats one whose answer contains "in progress" */
  declined: {
    starting: 'the node is starting',
    stopping: 'the node is stopping',
    transferUnknown: (to: string) =>
      `it is unknown whether ${to} takes over: it was told to, and has not done so in time`,
    transferGivenUp: (to: string) => `${to} did not take over within an election timeout`,
    alreadyLeader: (node: string) => `${node} is already the leader`,
    notVoter: (node: string) => `${node} is not a voter`,
    busy: 'another transfer or a membership change is in progress',
    silent: (node: string) => `${node} has not answered for an election timeout`,
    noAddress: (node: string) => `${node} has no known address; a node knows only the peers of its start configuration`,
    wouldLoseQuorum: (answering: readonly string[], needed: number) =>
      `only these voters answer: ${answering.join(', ') || 'none'}; the change needs ${needed}. Send "force": true to make it anyway`,
    notReady: 'this leader has not committed an entry in its term yet; try again',
    alreadyMember: (node: string) => `${node} is already a member`,
    notMember: (node: string) => `${node} is not a member`,
    lastVoter: (node: string) => `${node} is the last voter`,
    adding: (node: string) =>
      `the addition of ${node} is in progress: wait until it has caught up, or cancel the addition with {"remove": "${node}"}`,
    removing: (node: string) => `the removal of ${node} is in progress: try again when it has finished`,
    transferring: (node: string) =>
      `a transfer of leadership to ${node} is in progress: try again when it has finished`,
    committing:
      'the previous change of members is still in progress: try again when a majority of the voters has stored it',
  },
}
