/** The weaknesses that no user notices at first: a worker or a subscriber still runs, but no longer gets anything. */
import { message } from '@shared/languages/message'
import { endsOf } from '@shared/vocabulary/links'
import { calleesOf, only } from '../broken'
import { onEachLink, onEachService, withMetric } from '../cause'
import { missingEffects } from '../evidence'
import { newLineOf, plainly } from '../wording'
import { deadServices, touches } from './exits'

const { title } = message.weaknesses

/** A worker that is stuck on one link leaves all its links idle, so only a broken one can be blamed. */
export const stuckWorker = onEachService('stuck-worker', (service, one) => {
  const { experiment, broken, report } = one
  const idle = withMetric(one, 'workers.resumed').filter((symptom) => symptom.service === service)
  if (idle.length === 0 || deadServices(one).some((dead) => idle.some((symptom) => touches(symptom, dead)))) return null
  const links = idle.flatMap(({ places = [] }) => places)
  const suspects = links.filter((link) => broken.links.includes(link))
  const cause = suspects.length > 0 ? only(calleesOf(suspects)) : only(broken.services)
  const symptoms = [...idle, ...missingEffects(one)]
  return {
    ...{ place: only(suspects) ?? `${service}@${cause ?? experiment.id}`, otherPlaces: suspects, suspects },
    ...{ service, link: suspects.length > 0 ? only(suspects) : links[0], symptoms },
    title: title.stuckWorker(service, experiment.name),
    seen: [...plainly(symptoms, one), ...newLineOf(service, report)],
  }
})

export const lostFeed = onEachLink('lost-feed', (link, one) => {
  const [service, called] = endsOf(link)
  const symptoms = withMetric(one, 'feeds.resumed').flatMap((symptom) =>
    symptom.places?.includes(link) ? [{ ...symptom, places: [link] }] : [],
  )
  if (symptoms.length === 0 || deadServices(one).some((dead) => dead === service || dead === called)) return null
  const seen = [...plainly(symptoms, one), ...newLineOf(service, one.report)]
  return { place: link, link, service, symptoms, title: title.lostFeed(service, called), seen }
})
