/** The names of the handbook's folders, which the command line shows too. */
import { texts } from '@shared/languages'

const names: Record<string, string> = texts.commands.handbook.folders

export const folderName = (folder: string): string => names[folder] ?? folder
