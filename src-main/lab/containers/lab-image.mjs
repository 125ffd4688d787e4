/** The usual image of the lab's containers. It is plain JavaScript, so that the script of the tests' engine can import it. */
export const DEFAULT_LAB_IMAGE = 'node:24-alpine'
