/** The usual image of the stand-ins. It is plain JavaScript, so that the script of the tests' engine can import it. */
export const DEFAULT_STAND_IN_IMAGE = 'node:24-alpine'
