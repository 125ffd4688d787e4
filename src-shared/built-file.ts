/**
 * Finds the built file of a thread. Built files are in `out/main`, and shared chunks one folder below. A thread can't
 * read the archive of the desktop app. The URL is computed in two steps, so that the bundler doesn't treat the file as
 * an asset.
 */
export function builtFile(name: string): URL {
  const here = import.meta.url.replace('/app.asar/', '/app.asar.unpacked/')
  const file = here.includes('/chunks/') ? `../${name}.js` : `./${name}.js`
  return new URL(file, here)
}
