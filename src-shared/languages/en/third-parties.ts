/** A third party's API: canned answers, and HTTPS through a link. */
import { listed, plural } from './grammar'

export const thirdParties = {
  description: {
    help: {
      answers: 'canned answers by route, instead of a command, e.g. { "POST /charges": { status: 201 } }',
      host: 'the HTTPS host that the canned answers stand in for, e.g. api.provider.example',
      defaultDelay: 'how long each canned answer takes, unless it has its own delay: a duration, or a setting',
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
    nameHost: (url: string) =>
      `Describe that host as a service NAME, with at: ${url}, or with answers and host: ${url}.`,
    addCall: (caller: string, service: string) => `To allow the call, add calls: [${service}] to ${caller}.`,
    passOrigin: (caller: string, service: string) =>
      `To allow the call, add a variable with the value \${${service}.origin} to the env of ${caller}.`,
    unproxied: (caller: string, urls: readonly string[]) =>
      `${caller} gets no HTTPS proxy, so any calls that it makes to ${listed(urls)} reach the real host.`,
    usePort: (caller: string, service: string) =>
      `If it makes such calls, add calls: { ${service}: 18080 } to ${caller}, and set its base URL to http://127.0.0.1:18080.`,
    useRun: (caller: string) => `If it makes such calls, describe ${caller} as a service with run.`,
    distrusted: (caller: string, url: string) =>
      `${caller} ended the TLS handshake with the stand-in for ${url}. It probably doesn't trust Faultline's certificate.`,
    trustIt: (service: string) =>
      `Some libraries bring their own list of authorities. Let this one read the file in SSL_CERT_FILE, or set its base URL to \${${service}.url}.`,
    unanswered: (service: string, calls: readonly string[], more: number) =>
      `${service} has no canned answer for ${listed(more > 0 ? [...calls, plural(more, 'other call')] : calls)}, and answered 501.`,
    addAnswer: (service: string, call: string) => `Add "${call}" to the answers of ${service}.`,
    notCalled: (service: string, callers: readonly string[]) =>
      `So far, ${service} has had no call from ${callers.join(' or ')}.`,
    mayBypass: (callers: readonly string[], url: string) =>
      `If ${callers.join(' or ')} does call ${url}, its client may be ignoring HTTPS_PROXY. These calls then go directly to the real host, so make sure that the client uses the proxy.`,
    connectedDirectly: (caller: string, address: string, url: string) =>
      `${caller} is connected directly to ${address}, and has not called the stand-in for ${url}. The load may be reaching the real host, so Faultline stopped the run. Let the client use HTTPS_PROXY. If this connection is to another host, list that host under NO_PROXY in the env of ${caller}.`,
    wrongName: (caller: string, service: string, url: string) =>
      `${caller} reaches ${url} at 127.0.0.1, so a client that checks the name in the certificate refuses it. For such a client, pass \${${service}.origin} instead of \${${service}.url}.`,
    listUnderCalls: (service: string, url: string) =>
      `Add calls: [${service}] to the service that calls ${url}, or pass it \${${service}.origin}, so that these calls pass a link.`,
  },
}
