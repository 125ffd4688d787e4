// Bundles a script for the browser into a string, so that a file which Faultline writes can contain it.
import { build } from 'vite'
import { inRoot } from './places.mjs'

/**
 * @param {string} entry path in the checkout
 * @returns {Promise<string>}
 */
export async function bundledScript(entry) {
  const result = await build({
    ...{ configFile: false, logLevel: 'warn', publicDir: false },
    resolve: { alias: { '@shared': inRoot('src-shared') } },
    build: {
      write: false,
      target: 'es2022',
      minify: true,
      modulePreload: false,
      rolldownOptions: { input: inRoot(entry), output: { format: 'iife' } },
    },
  })
  const [built] = [result].flat()
  if (!built || !('output' in built)) throw new Error(`${entry} was not bundled`)
  return built.output[0].code.trim()
}

/** Constants that the bundler replaces in `src-main`. */
export const mainConstants = async () => ({
  FILM_PLAYER: JSON.stringify(await bundledScript('src-renderer/player/page.ts')),
  COPIER_SCRIPT: JSON.stringify(await bundledScript('src-main/engine/systems/described/containers/copier.ts')),
})
