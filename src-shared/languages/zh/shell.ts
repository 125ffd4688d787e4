/** Dialogs and errors of the app around the window. */
import type * as en from '../en/shell'

export const shell: typeof en.shell = {
  saved: {
    unknown: (path) => `${path} 不是此窗口保存的文件。`,
    gone: (path) => `${path} 已被移动或删除。`,
    saveAgain: '请重新保存。',
    cannotOpen: (path, reason) => `无法打开 ${path}：${reason}`,
    useFolder: '请选择“在文件夹中显示”，再从那里打开。',
  },
  dialogs: {
    stopRun: '有运行正在进行。停止运行并关闭 Faultline？',
    stopRunDetail: '运行会被取消，故障全部撤销，进程全部结束。已有的结果会保留，之后可以打开。',
    stopRunAndClose: '停止并关闭',
    keepRunning: '继续运行',
    stopComparison: '参数对比正在进行。停止并关闭 Faultline？',
    stopComparisonDetail: '已完成的试验都会保留。之后在“实验 › 参数对比”中点“继续”，即可接着测。',
    stopComparisonAndClose: '停止并关闭',
    keepMeasuring: '继续测量',
    openPlan: '打开计划',
    chooseDescription: '选择系统描述文件',
    descriptions: '描述文件',
    sealedDrills: '盲演文件',
    openDrill: '打开盲演文件',
    cannotStart: 'Faultline 启动失败',
  },

  log: {
    noWindow: (reason) => `faultline: 无法打开窗口：${reason}`,
    unreadablePage: (path, reason) => `faultline: 无法读取 ${path}：${reason}`,
    settingsIgnored: (path, reason) => `faultline: 已忽略 ${path} 中的设置：${reason}`,
    positionIgnored: (path, reason) => `faultline: 已忽略 ${path} 中的窗口位置：${reason}`,
    pageEnded: (reason) => `faultline: 页面意外结束（${reason}），正在重新加载`,
  },

  engine: {
    overloaded: (waitingMax) => `有 ${waitingMax} 个请求在等待引擎响应。`,
    tryAgain: '请稍后再试。',
    seeLog: (logPath) => `详见 ${logPath}。`,
    otherVersion: '窗口和引擎的版本可能不一致：请关闭窗口后重新打开。',
    gone: '引擎没有运行。',
    startAgain: '请重新启动引擎。',
    late: (pid, channel, seconds) => `引擎（pid ${pid}）在 ${seconds} s 内没有响应 ${channel}。`,
    badAnswer: (channel, reason) => `引擎对 ${channel} 的响应无效：${reason}`,
    noNode: (oldestNode) => `引擎需要 Node ${oldestNode} 或更高版本：请安装，或设置 FAULTLINE_NODE_PATH。`,
  },
  forbidden: '这个页面无权向 Faultline 发送请求。',
  otherWindow: (channel) => `这个窗口不能使用 ${channel}。`,
  noChannel: (channel) => `没有通道 ${channel}。`,
}
