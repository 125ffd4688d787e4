import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { hasDisplay } from '../../setup/packages.mjs'
import { openWindow } from '../../setup/window.mjs'
import { verb } from '../verb'

export const open = verb({
  example: 'faultline open',
  async run() {
    if (!hasDisplay())
      throw new FaultlineError('missing', message.commands.open.noDisplay, message.commands.open.useDesktop)
    await openWindow([])
  },
})
