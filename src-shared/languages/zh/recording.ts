/** `faultline record`: drafts requests from what a user or a test sends. */
import type * as en from '../en/recording'
import { grammar } from './grammar'

export const recording: typeof en.recording = {
  verb: {
    summary: '启动你的系统，根据你的点击或测试起草请求',
    argument:
      '要添加请求的描述文件，或 compose 文件（请求会写入它旁边的 system.yaml），其后可跟一条发送请求的命令。命令从 BASE_URL 获得地址，参数中的 {url} 也会替换为该地址',
    to: '录制此服务（可指定固定端口），而不是请求所发往的服务。命令获得的是第一个地址',
    notes:
      '不带命令时，请在浏览器中使用应用，然后按 Enter 或 Ctrl-C。`faultline handbook drafts` 说明了哪些内容会被保留。退出码：添加了请求为 0；没有添加请求，或者系统或命令失败为 99。',
  },
  address: (service, url) => `正在录制 ${service}：${url}`,
  pressEnter: '请像用户那样在该地址使用应用。完成后按 Enter。',
  interruptIt: '请像用户那样在该地址使用应用。完成后按 Ctrl-C。',
  commandFailed: (program, how) => `${program} 失败（${how}），因此可能缺少部分请求。`,
  added: (count, names, file) =>
    `录制了 ${count} 个请求，向 ${file} 添加了 ${names.length} 个：${grammar.series(names)}。`,
  nothing: '没有收到请求，因此未添加任何内容。请把请求发往上面的地址；测试命令可从 BASE_URL 获得该地址。',
  noneUsable: (count) => `录制了 ${count} 个请求，但都无法添加。`,
  copied: (problem) => `这是一份副本，因为无法修改原描述：${problem}`,
  wouldBreak: (line, problem) => `添加请求后，第 ${line} 行会出错：${problem}`,
  notFound: (program) => `找不到程序 ${program}。`,
  separateWords: '请把命令写在 -- 之后，不要给整条命令加引号：faultline record FILE -- npm test',
  full: '录制已满。之后的请求仍会转发，但不再保留。',
  missed: (count) => `录制已满，之后的 ${count} 个请求被略过。`,
  noAnswer: (reason) => `Faultline 没有收到服务的响应：${reason}`,
  otherHost: (url) => `Faultline 只录制发往 ${url} 的请求。`,
  shipped: (name) => `${name} 是内置描述，无法向其添加请求。`,
  needsServices: '此描述中没有响应 HTTP 请求的自有服务。',
  draftOne: '请指定你的服务的描述文件。`faultline new --from FILE` 可以起草一份。',
  unknownService: (service, near) => `${service} 不是可以录制的服务。${near === null ? '' : `是否想写 ${near}？`}`,
  choose: (services) => `可以录制的服务：${grammar.series(services)}。`,
  twice: (service) => `--to 重复指定了 ${service}。`,
  portTaken: (port) => `端口 ${port} 不可用。`,
  otherPort: '请停止占用该端口的程序，或用 --to 选择其他端口。',
}
