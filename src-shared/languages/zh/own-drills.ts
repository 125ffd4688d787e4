/** Drills on a team's own system: those that a check-up's weaknesses become, and the search for that system. */
import type * as en from '../en/own-drills'
import { listed } from './grammar'

export const ownDrills: typeof en.ownDrills = {
  finding: {
    option: '配合体检的 ID：演练其中第 N 个弱点；省略时列出全部弱点',
    hint: (checkup, number) => `把弱点用作演练：faultline drill ${checkup} --finding ${number}`,
    none: '这次体检没有列出弱点。',
    noDrill: (reason) => `无法演练：${reason}`,
    noSuch: (number, count) => `没有第 ${number} 个弱点：这次体检共有 ${count} 个弱点。`,
    refused: (title, reason) => `“${title}”无法用作演练。${reason}`,
    needsCheckup: (name) => `--finding 需要体检的 ID，而“${name}”不是。`,
    areListed: '`faultline checkup` 会列出已记录的体检。',
  },
  refusals: {
    betweenServices: '它只体现在服务的行为上，用户得到的响应看不出区别。',
    singleCall: '它只影响单次调用，混在全部请求中无人能察觉。',
    inData: '只有检查数据才能发现它，而演练者没有这种检查。',
    onlyWarm: '它只在其他实验之后出现，而演练使用全新的系统。',
    unnoticed: '受影响的请求太少，不会明显违反目标。',
    brief: '演练者还来不及处理，系统就会自行恢复。',
    noFault: '它在没有故障时也会出现，演练因此没有正常的开局。',
    noRun: '发现它的那次运行已不在记录中。',
    changed: (problem) => `它的实验与现在的系统描述不再匹配：${problem}`,
  },
  story: {
    brief: '你正在为自己的系统值班。先熟悉正常时的样子，再保证用户能一直使用它。',
    support: '客服',
    complaint: '客户反映请求失败或耗时过长。',
    complaints: {
      wait: (requests) => `客户的 ${listed(requests)} 请求迟迟等不到响应。`,
      error: (requests) => `客户的 ${listed(requests)} 请求报错。`,
      wrong: (requests) => `客户的 ${listed(requests)} 请求得到了错误的结果。`,
    },
    cause: (title, experiment, evidence) =>
      `体检发现：${title}。${experiment === null ? '' : `实验：${experiment}。`}${evidence}`,
    restart: (targets) => `重启 ${listed(targets)}。`,
    deploy: (settings) => `设置 ${listed(settings)}。`,
  },
  system: {
    option: '用于盲演文件：其系统在本机上的描述文件',
    missing: (name, path) =>
      `这场演练需要${name === null ? '一个系统' : `系统“${name}”`}，作者把它放在 ${path}。在本机上没有找到它。`,
    nameIt: '请在你克隆的仓库中运行该命令，或用 --system FILE 指定描述文件。',
    openAgain: '请重新打开演练，并选择你克隆的仓库中的描述文件。',
    choose: (name) => `为这场演练选择“${name}”的描述文件`,
    notFitting: (file) => `${file} 描述的不是这场演练需要的系统。`,
    onlySealed: '--system 只适用于基于自有系统的盲演文件。',
  },
}
