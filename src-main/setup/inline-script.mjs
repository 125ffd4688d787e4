// Bundles a script into a string, so that a file which Faultline writes can contain it, or a container can be given it.
import { build } from 'vite'
import { inRoot } from './places.mjs'

/**
 * @param {string} entry path in the checkout
 * @param {'iife' | 'es'} format for a page, or as a module for Node
 * @returns {Promise<string>}
 */
export async function bundledScript(entry, format = 'iife') {
  const result = await build({
    ...{ configFile: false, logLevel: 'warn', publicDir: false },
    resolve: { alias: { '@shared': inRoot('src-shared') } },
    environments: { client: { keepProcessEnv: true } }, // or it would be replaced by an empty object
    build: {
      write: false,
      target: 'es2022',
      minify: true,
      modulePreload: false,
      rolldownOptions: { input: inRoot(entry), external: /^node:/, output: { format } },
    },
  })
  const [built] = [result].flat()
  if (!built || !('output' in built)) throw new Error(`${entry} was not bundled`)
  return built.output[0].code.trim()
}

/** Constants that the bundler replaces in `src-main`. */
export const mainConstants = async () => ({
  FILM_PLAYER: JSON.stringify(await bundledScript('src-renderer/player/page.ts')),
  COPIER_SCRIPT: JSON.stringify(await bundledScript('src-main/applications/compose/copier.ts')),
  EGRESS_SCRIPT: JSON.stringify(await bundledScript('src-main/applications/compose/egress/program.ts', 'es')),
  AMBASSADOR_SCRIPT: JSON.stringify(await bundledScript('src-main/applications/compose/bridge/ambassador.ts', 'es')),
})
