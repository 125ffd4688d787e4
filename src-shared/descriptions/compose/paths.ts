/** Joins and splits paths with forward slashes, as other tools' files write them. */

/** Returns the path that `path` means in a folder, without `.` and needless `..`. */
export function pathIn(folder: string, path: string): string {
  if (isRemote(path)) return path
  const whole = isOutside(path) ? path : `${folder}/${path}`
  const steps: string[] = []
  for (const step of whole.split('/').filter((one) => one !== '' && one !== '.'))
    if (step === '..' && steps.length > 0 && steps.at(-1) !== '..') steps.pop()
    else steps.push(step)
  return whole.startsWith('/') ? `/${steps.join('/')}` : steps.join('/') || '.'
}

export const folderOf = (path: string): string => pathIn(path, '..')

export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Whether a path means the same in every folder: it begins at the root, in the user's home, or on a host. */
export const isOutside = (path: string): boolean => /^[/~]/.test(path) || isRemote(path)

export const isRemote = (path: string): boolean => /^(?:[a-z][a-z\d+]*:\/|git@|github\.com\/)/.test(path)

/** Returns the rest of a path after a folder, `.` for the folder itself; null = it is not inside. */
export function pathBelow(folder: string, path: string): string | null {
  if (path === folder) return '.'
  const start = folder === '.' ? '' : folder.replace(/\/?$/, '/')
  return path.startsWith(start) && !/^(?:\/|\.\.(?:\/|$))/.test(path.slice(start.length))
    ? path.slice(start.length)
    : null
}
