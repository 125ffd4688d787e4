import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { findElectron } from '../../setup/electron.mjs'
import { hasDisplay } from '../../setup/packages.mjs'
import { say } from '../../setup/say.mjs'
import { startWindow } from '../../setup/window.mjs'
import { verb } from '../verb'

export const open = verb({
  example: 'faultline open',
  async run() {
    if (!hasDisplay())
      throw new FaultlineError('missing', message.commands.open.noDisplay, message.commands.open.useDesktop)
    const obstacle = await startWindow(await findElectron({ log: say }), [])
    throw new FaultlineError('missing', obstacle.message, obstacle.remedy)
  },
})
