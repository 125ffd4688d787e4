/** Knows the files of a compose project by their names, and lets a compose file stand for a description. */
import { isComposeFile } from '../../file-kinds'

const USUAL_NAME = /^(?:docker-)?compose\.ya?ml$/
/** in the order in which Compose looks for them */
const OVERRIDES = ['compose', 'docker-compose'].flatMap((name) => [`${name}.override.yml`, `${name}.override.yaml`])

/** Returns the names of the files beside a compose file, of which `docker compose up` adds the first that exists. */
export const overridesOf = (name: string): string[] => (USUAL_NAME.test(name) ? OVERRIDES : [])

/** Returns the text of a description as it is, and for a compose file the description that it stands for. */
export const asDescription = (name: string, text: string): string =>
  isComposeFile(text) ? `system: 1\ncompose: ${JSON.stringify(`./${name}`)}\n` : text
