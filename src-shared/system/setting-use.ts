/** Which services a setting reaches. */
import type { Description } from './description'

/** Returns the names of the services whose commands, variables or files contain the setting. */
export function servicesUsing({ services }: Description, setting: string): string[] {
  const placeholder = new RegExp(String.raw`\$\{${setting}(\.\w+)?\}`)
  return services.flatMap(({ name, part, description: { run, env, files, values } }) =>
    placeholder.test(JSON.stringify(part ? part.settings : [run, env, files, values])) ? name : [],
  )
}
