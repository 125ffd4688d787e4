/** A third party's API: canned answers, and HTTPS through a link. */
import type * as en from '../en/third-parties'

export const thirdParties: typeof en.thirdParties = {
  description: {
    help: {
      answers: '按路由给出的预设响应，用来代替启动命令，例如 { "POST /charges": { status: 201 } }',
      host: '预设响应所替代的 HTTPS 主机，例如 api.provider.example',
      defaultDelay: '每个预设响应的耗时（自带 delay 的除外）：时长或设置项',
      status: '响应的状态码',
      headers: '响应头',
      json: 'JSON 格式的响应体，例如 { id: "ch_${uuid}" }',
      body: '文本格式的响应体',
      delay: '响应的耗时：时长或设置项',
    },
    noAnswers: 'answers 中没有路由',
    notDuration: (name) => `“${name}”不是时长类型的设置项`,
    notHost: 'host 应为 HTTPS 主机名，不含用户名和路径',
    hostTwice: (url, other) => `${url} 同时也是 ${other} 的地址`,
    noOrigin: (service) => `\${${service}.origin} 需要 https:// 地址，而 ${service} 没有`,
    noProxy: (caller) => `${caller} 已在运行，Faultline 无法为它设置 origin 所需的 HTTPS 代理`,
  },

  disclosure: {
    canned: '由 Faultline 的进程返回预设响应',
    standsIn: (url) => `用预设响应替代 ${url}，其证书只有本次启动的服务信任`,
    proxy: '它的 HTTPS 调用经过 Faultline，描述文件未列出的主机一律拒绝',
  },

  run: {
    refused: (caller, url) => `${caller} 调用了 ${url}，Faultline 拒绝了这次调用。`,
    nameHost: (url) => `请把该主机描述为服务 NAME：写上 at: ${url}，或者写上 answers 和 host: ${url}。`,
    addCall: (caller, service) => `如需放行，请给 ${caller} 添加 calls: [${service}]。`,
    passOrigin: (caller, service) => `如需放行，请在 ${caller} 的 env 中添加一个值为 \${${service}.origin} 的变量。`,
    unproxied: (caller, urls) => `${caller} 不会使用 HTTPS 代理，它对 ${urls.join('、')} 的任何调用都会到达真实主机。`,
    usePort: (caller, service) =>
      `如果有这类调用，请给 ${caller} 添加 calls: { ${service}: 18080 }，并把它的基础 URL 设为 http://127.0.0.1:18080。`,
    useRun: (caller) => `如果有这类调用，请把 ${caller} 描述为带 run 的服务。`,
    distrusted: (caller, url) => `${caller} 中断了与 ${url} 的替身之间的 TLS 握手，很可能是不信任 Faultline 的证书。`,
    trustIt: (service) =>
      `有些库自带证书颁发机构列表。请让它读取 SSL_CERT_FILE 指向的文件，或把它的基础 URL 设为 \${${service}.url}。`,
    unanswered: (service, calls, more) =>
      `${service} 没有与 ${calls.join('、')}${more > 0 ? ` 及另外 ${more} 个调用` : ' '}匹配的预设响应，因此返回了 501。`,
    addAnswer: (service, call) => `请把 "${call}" 添加到 ${service} 的 answers 中。`,
    notCalled: (service, callers) => `到目前为止，${service} 没有收到来自 ${callers.join(' 或 ')} 的调用。`,
    mayBypass: (callers, url) =>
      `如果 ${callers.join(' 或 ')} 确实调用了 ${url}，它的客户端可能忽略了 HTTPS_PROXY。这些调用会直接发往真实主机，请确认客户端使用了该代理。`,
    connectedDirectly: (caller, address, url) =>
      `${caller} 直接连接了 ${address}，且没有调用过 ${url} 的替身。负载可能正发往真实主机，因此 Faultline 停止了运行。请让客户端使用 HTTPS_PROXY。如果该连接通往其他主机，请把那个主机列入 ${caller} 的 env 中的 NO_PROXY。`,
    wrongName: (caller, service, url) =>
      `${caller} 通过 127.0.0.1 访问 ${url}，校验证书主机名的客户端会拒绝连接。对于这样的客户端，请传入 \${${service}.origin}，而不是 \${${service}.url}。`,
    listUnderCalls: (service, url) =>
      `请给调用 ${url} 的服务添加 calls: [${service}]，或向它传入 \${${service}.origin}，让这些调用经过链路。`,
  },
}
