/** What the verbs and the window say when they run a compose project. */
import type * as en from '../en/compose-verbs'
import { grammar } from './grammar'

export const composeVerbs: typeof en.composeVerbs = {
  dialog: { title: '选择项目的 compose 文件', files: 'Compose 文件' },
  noComposeFile: (folder) => `${folder} 是目录，其中没有 compose 文件。`,
  noProject: (file) => `${file} 不是 compose 项目。`,
  nameFile: '请指定描述文件或 compose 文件。',
  usesDescription: (description, composeFile) => `使用 ${description}，它是 ${composeFile} 的描述文件。`,
  header: '# 按原样运行 compose 项目。`faultline handbook compose` 说明了可以添加哪些内容。',
  simpler: (file) => `如果装有 Docker 或 Podman，\`faultline checkup ${file}\` 可以按原样运行项目，无需草稿。`,
  planFor: (file) => `要为这个项目生成计划：faultline new --system ${file}`,

  preparing: (name) => `正在准备 ${name} 的镜像`,
  surveying: (name) => `先启动 ${name} 一次，以找出端口和链路。`,
  surveyingAgain: (name) => `这些值可能改变链路，因此先用它们启动 ${name} 一次。`,
  surveyStep: (step, place) => `正在查找端口和链路：${step} ${place}`,
  canceled: '已停止，尚未进行任何测量。',
  failed: (name) => `为查找链路而启动 ${name} 时出错。`,
  seeSteps: (file) => `\`faultline system try ${file}\` 会显示每个步骤。`,
  contents: (services, steps, links, more) =>
    `${services} 个服务${steps > 0 ? `、${steps} 个一次性步骤` : ''}${links.length === 0 ? '，没有链路' : `和 ${links.length + more} 条链路（${links.join('、')}${more > 0 ? ' 等' : ''}）`}`,
  found: (contents) => `找到 ${contents}。`,
  foundBefore: (contents, file) => `之前启动时找到 ${contents}。\`faultline system try ${file}\` 会重新查找。`,
  problems: (failures, warnings, file) =>
    `这次启动有 ${[...(failures > 0 ? [`${failures} 个步骤失败`] : []), ...(warnings > 0 ? [`${warnings} 条警告`] : [])].join('、')}。\`faultline system try ${file}\` 会显示详情。`,
  notSurveyed: (file) =>
    `这个项目的链路尚不清楚，因此假定所有可能的链路都存在。首次运行或 \`faultline system try ${file}\` 会找出它们。`,
  allExperiments: '这个项目的链路尚不清楚。体检会先启动项目一次来找出链路，然后运行全部实验。',
  unseenLink: (target, from, to, links) =>
    `“${target}”没有对应的链路，因为没有观察到 ${from} 调用 ${to}${links.length === 0 ? '' : `（现有链路：${links.join('、')}）`}。如果确实会调用，请录制经过这条链路的请求（见 \`faultline record --help\`），或在描述文件的 \`services.${from}\` 下写上 \`calls: [${to}]\``,

  page: (route, service) => `${service} 的 ${route}`,
  onlyPages: (pages, file) =>
    `没有描述任何请求，因此负载由找到的页面组成：${grammar.series(pages)}。\`faultline record ${file}\` 可以录制更合适的请求。`,
  noRequests: (name) => `${name} 没有请求，它的页面也都没有返回 2xx。`,
  howToRecord: (file) => `请用 \`faultline record ${file}\` 录制，或在窗口的“系统”页选择“录制”。`,
  offerRecording: '现在用浏览器或 curl 录制一些请求吗？[Y/n]',
}
