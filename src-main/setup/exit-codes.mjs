/**
 * The exit codes of the command line and of the set-up scripts. They are public: users' scripts and CI jobs test for
 * them.
 */
export const EXIT = Object.freeze({
  /** the hypothesis held, or the command is done */
  held: 0,
  internalError: 1,
  usage: 2,
  /** something that the command needs is missing or busy */
  missing: 3,
  /** only from `sim`: no safety violation, but a cluster made no progress */
  noProgress: 97,
  inconclusive: 98,
  notHeld: 99,
  canceled: 130,
})
