/** Errors about stored runs, files of plans, and what the window asks of the engine. */
import type * as en from '../en/archive'

export const archive: typeof en.archive = {
  runs: {
    busy: '有运行正在测量，删除会影响它的结果，暂时不能删。',
    waitAndRetry: '等它结束后再试。',
    unknown: (run, database) => `${database} 中没有运行“${run}”。`,
    listRuns: '`faultline runs` 列出运行记录。',
    firstInProgress: (id) => `重复运行 ${id} 的第一次还在进行。`,
    wait: '请等它结束。',
    inProgress: (run) => `运行 ${run} 还在进行。`,
    openWith: (version) => `请用当时的 Faultline ${version} 打开。原始记录仍在。`,
    planRefused: (run, line, problem) => `无法打开运行 ${run}：当前版本不接受它的计划（第 ${line} 行：${problem}）。`,
    unknownRepeat: (repeat) => `没有重复运行 ${repeat}。`,
  },

  window: {
    noForecast: '运行期间不做预测，以免影响测量。',
    waitForRun: '请等运行结束。',
    runInProgress: '本窗口中已有运行正在进行。',
    waitOrStop: '等它结束，或者在“实时”页停止它。',
    noRun: '没有正在进行的运行。',
    repeatOver: '这组重复运行已全部结束。',
    openUnderRuns: '请在“结果”中打开。',
    planGone: (id) => `计划“${id}”已被删除，或者无法读取。`,
    chooseAnother: '请选择其他计划。',
    noDrill: '没有正在进行的演练。',
    faultsInDrill: '演练期间不能注入故障。',
    useActions: '请使用演练中的操作。',
    planHasErrors: (count, problem) => `计划有 ${count} 处错误。第一处：${problem}`,
  },

  plans: {
    unreadable: (reason) => `无法读取计划：${reason}。`,
    fileIs: (file) => `文件在 ${file}。`,
    changed: (file) => `${file} 被其他程序修改过。`,
    saveElsewhere: '请另存为其他名称、重新载入文件，或者覆盖它。',
    outside: '数据目录以外的文件不能在这里重命名。',
    duplicate: '请复制一份计划，或者到所在目录中重命名文件。',
    notDeleted: (id) => `已删除的计划中没有 ${id}。`,
    unknown: (id) => `没有计划“${id}”。`,
    noSuchPlan: (text) => `没有名为“${text}”的文件或计划。`,
    noSuchSystem: (text) => `没有名为“${text}”的文件或系统。`,
    listPlans: (near) => `${near ? `是不是 ${near}？` : ''}\`faultline plans\` 会列出自带的计划。`,
    systemsThatShip: (near, all) => `${near ? `是不是 ${near}？` : ''}自带的有：${all.join('、')}。`,
  },
  labLocked: (dir) => `新目录 ${dir} 被其他进程锁住。`,

  file: {
    atLine: (line, problem) => `第 ${line} 行：${problem}`,
    andMore: (first, count) => `${first}（还有 ${count} 处；\`faultline plan check FILE\` 可全部列出）`,
    notFile: '这是目录或设备，不是文件',
    absent: '不存在',
    isFolder: '这是目录',
    notFolder: '这不是目录',
    forbidden: '没有读取权限',
    warning: (reference, line, problem) => `${reference} 第 ${line} 行：${problem}`,
    unreadableDescription: (reference, reason) => `无法读取描述文件 ${reference}：${reason}`,
    undecodable: (problem, remedy) => (remedy === null ? problem : `${problem}。${remedy.replace(/。$/, '')}`),
    wrongDescription: (file, line, column, problem, more) =>
      `${file} 第 ${line} 行第 ${column} 列有错误：${problem}${more === 0 ? '' : `（还有 ${more} 处；\`faultline system try ${file}\` 可全部列出）`}`,
  },
}
