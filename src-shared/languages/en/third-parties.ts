/** A third party's API: canned answers, and HTTPS through a link. */
import { listed, plural } from './grammar'

export const thirdParties = {
  description: {
    help: {
      answers: 'canned answers by route, instead of a command, e.g. { "POST /charges": { status: 201 } }',
      host: 'the HTTPS host that the canned answers stand in for, e.g. api.provider.example',
      usualDelay: 'how long each canned answer takes, unless it has its own delay: a duration, or a setting',
      status: 'the status of the answer',
      headers: 'the headers of the answer',
      json: 'the body as JSON, e.g. { id: "ch_${uuid}" }',
      body: 'the body as a text',
      delay: 'how long the answer takes: a duration, or a setting',
    },
    noAnswers: 'answers has no route',
    notDuration: (name: string) => `"${name}" is not a setting with a duration`,
    notHost: 'host takes the name of an HTTPS host, without a user or a path',
    hostTwice: (url: string, other: string) => `${url} is also the address of ${other}`,
    noOrigin: (service: string) => `\${${service}.origin} needs an address with https://, and ${service} has none`,
    noProxy: (caller: string) => `${caller} already runs, so Faultline can't give it the HTTPS proxy that origin needs`,
  },

  disclosure: {
    canned: 'canned answers from a process of Faultline',
    standsIn: (url: string) =>
      `canned answers in place of ${url}, with a certificate that only the started services trust`,
    proxy: 'its HTTPS calls pass Faultline, which refuses all hosts that the description does not name',
  },

  run: {
    refused: (caller: string, url: string) => `${caller} called ${url}, and Faultline refused the call.`,
    nameHost: (caller: string, url: string) =>
      `To allow it, add a service with at: ${url}, or one with answers and host: ${url}. Then list that service under calls of ${caller}.`,
    addCall: (caller: string, service: string) => `To allow it, add calls: [${service}] to ${caller}.`,
    distrusted: (caller: string, url: string) =>
      `${caller} ended the TLS handshake with the stand-in for ${url}. It probably doesn't trust Faultline's certificate.`,
    trustIt: (service: string) =>
      `Some libraries bring their own list of authorities. Let this one read the file in SSL_CERT_FILE, or set its base URL to \${${service}.url}.`,
    unanswered: (service: string, calls: readonly string[], more: number) =>
      `${service} has no canned answer for ${listed(more > 0 ? [...calls, plural(more, 'other call')] : calls)}, and answered 501.`,
    addAnswer: (service: string, call: string) => `Add "${call}" to the answers of ${service}.`,
    mayBypass: (caller: string, url: string) =>
      `If ${caller} does call ${url}, its client ignores HTTPS_PROXY, and these calls go straight to the real host. Let the client use that proxy before you run a plan.`,
    wrongName: (caller: string, service: string, url: string) =>
      `${caller} reaches ${url} at 127.0.0.1, so a client that checks the name in the certificate refuses it. For such a client, pass \${${service}.origin} instead of \${${service}.url}.`,
    listUnderCalls: (service: string, url: string) =>
      `Add calls: [${service}] to the service that calls ${url}, so that these calls pass a link.`,
  },
}
