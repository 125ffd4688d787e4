import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { dataFolder } from '../../lab/processes/paths'
import { sweepAll, sweepImages } from '../../lab/janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { verb } from '../verb'

const say = texts.commands.clean

export const clean = verb({
  example: 'faultline clean',
  async run({ out }) {
    const labs = await sweepAll(dataFolder().root)
    const images = await sweepImages()
    const [undone, failed] = [labs.undone.concat(images.undone), labs.failed.concat(images.failed)]
    for (const { kind, what } of undone) out.line(say.undone(texts.janitor.kinds[kind], translated(what)))
    for (const { kind, what, why } of failed)
      out.line(say.failed(texts.janitor.kinds[kind], translated(what), translated(why)))
    if (images.held) out.line(say.imagesStay)
    else if (images.unchecked) out.line(say.imagesUnchecked(translated(images.unchecked)))
    else if (undone.length === 0 && failed.length === 0) out.line(say.nothing)
    out.document({ undone, failed })
    return failed.length === 0 ? EXIT.held : EXIT.internalError
  },
})
