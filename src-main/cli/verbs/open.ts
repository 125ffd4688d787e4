import { FaultlineError } from '@shared/failure'
import { hasDisplay } from '../../setup/packages.mjs'
import { openWindow } from '../../setup/window.mjs'
import type { Verb } from '../verb'

export const open: Verb = {
  name: 'open',
  usage: '',
  summary: 'open the window',
  example: 'faultline open',
  async run() {
    if (!hasDisplay())
      throw new FaultlineError(
        'missing',
        'There is no display (DISPLAY and WAYLAND_DISPLAY are not set).',
        'Start it in a desktop session. The command line needs no display: `faultline run quick`.',
      )
    await openWindow([])
  },
}
