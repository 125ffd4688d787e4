/** Requests that are drafted from recorded traffic, such as a HAR file. */
import type * as en from '../en/recordings'

const some = (names: string[], more: number): string => `${names.join('、')}${more > 0 ? `，以及另外 ${more} 个` : ''}`

export const recordings: typeof en.recordings = {
  problems: {
    notJson: (file) => `${file} 的开头像 HAR 文件，但不是有效的 JSON，可能被截断了。`,
    notHar: (file, path) => `${file} 不是有效的 HAR 文件：${path} 缺失或有误。`,
    noRequests: (file) => `${file} 中没有可以作为负载重复发送的请求。`,
  },
  leftOut: {
    static: (count) => `已略去 ${count} 个静态文件请求。`,
    preflights: (count) => `已略去 ${count} 个 CORS 预检请求。`,
    otherHosts: (names, more) => `已略去发往其他主机的请求：${some(names, more)}。`,
    failed: (names, more) => `已略去没有成功的请求：${some(names, more)}。`,
    streams: (names, more) => `已略去 WebSocket 和事件流：${some(names, more)}。`,
    polling: (names, more) => `已略去 socket.io 或 SockJS 用来代替 WebSocket 的轮询：${some(names, more)}。`,
    uploads: (names, more) => `已略去请求体为二进制、超过 32 KiB 或没有录下的请求：${some(names, more)}。`,
    laterPages: (names, more) => `已略去列表的后续分页：${some(names, more)}。`,
    noCookies:
      '文件中没有 cookie，也没有 Authorization 请求头，因此草稿假定会话使用 cookie。如果请求被拒绝，请导出含敏感数据的 HAR。',
    noBodies: (count) => `文件缺少 ${count} 个响应的内容，因此无法找到其中的 id 和令牌。`,
  },
  doubts: {
    fixedPath: '录下的响应中都没有此路径里的 id，而运行从空数据库开始。请把创建它的操作也录下来，或者预置这条数据。',
    fixedField: (name) =>
      `录下的响应中都没有 ${name} 的值，而运行从空数据库开始。请把创建它的操作也录下来，或者预置这条数据。`,
    needsRows: (name) => `\${${name}} 来自一个列表，而录下的请求都不会向它添加内容。如果该列表起初为空，请预置数据。`,
    lost: (placeholder) => `${placeholder} 代表录制时会话中的一个值，但任何响应中都没有它。请从登录之前开始重新录制。`,
    earlierLogin: '此请求使用的会话在录制之前就已开始。请在无痕窗口中从登录之前开始重新录制。',
    file: '没有复制此表单中的文件。',
  },
}
