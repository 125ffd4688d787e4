/** The texts of the check-up: its experiments, what users would notice, its page, its verb and its screen. */
import type { FindingKind } from '../../vocabulary/checkup'
import type * as en from '../en/checkups'
import { listed } from './grammar'
import { duration, roughShare, share } from './numbers'

const the = { leader: '主节点', follower: '一个从节点', node: '一个节点' }

const requestsOf = (names: string[]): string => (names.length === 0 ? '请求' : ` ${listed(names)} 请求`)
const others = (names: string[]): string => (names.length === 0 ? '' : `；${listed(names)} 不受影响`)

const findings: Record<FindingKind, string> = {
  'lost-writes': '写入丢失',
  'done-twice': '重复执行',
  'half-done': '只完成一半',
  'stale-reads': '读到旧值',
  'no-recovery': '无法恢复',
  'wrong-answers': '响应错误',
  outage: '服务中断',
  degraded: '服务降级',
}

const outageOf = (
  names: string[],
  ms: number,
  mostMs: number | null,
  beyondMs: number | null,
  unaffected: string[],
): string =>
  `所有${requestsOf(names)}失败或过慢，持续 ${duration(ms)}${mostMs === null ? '' : ` 到 ${duration(mostMs)}`}${beyondMs === null ? '' : `，故障结束${beyondMs ? ` ${duration(beyondMs)} ` : ''}后服务才恢复`}${others(unaffected)}。`

export const checkups: typeof en.checkups = {
  title: (system) => `${system} 的体检`,

  description: {
    help: {
      keepsWrites: 'false：系统允许丢失已确认的写入，例如缓存',
      freshReads: 'false：读取允许返回旧值',
      within: '合格响应的时限',
      outage: '节点故障时，请求最多可以失败多久',
      waits: '依赖故障时，用户最多等多久得到错误',
      prevents: '这些设置可能避免的问题类型',
      in: '在哪些实验里尝试；默认：全部',
    },
    unknownName: (name, known) => `没有服务“${name}”，只有 ${listed(known)}`,
    noSetting: '对策至少需要一个设置及其取值',
  },

  experiments: {
    control: '无故障',
    briefly: (experiment, ms) => `${experiment}，仅持续 ${duration(ms)}`,
    ofRole: {
      crash: (role) => `${the[role]}崩溃`,
      freeze: (role) => `${the[role]}卡住`,
      isolate: (role) => `${the[role]}被隔离`,
      deaf: (role) => `${the[role]}能发不能收`,
      mute: (role) => `${the[role]}能收不能发`,
      partial: (role) => `${the[role]}与${role === 'node' ? '另一个节点' : '某个从节点'}断开`,
      delayed: (role, ms) => `${the[role]}的链路延迟 ${duration(ms)}`,
    },
    ofDependency: {
      down: (service) => `${service} 宕机`,
      silent: (service) => `${service} 无响应`,
      delayed: (service, ms) => `${service} 慢 ${duration(ms)}`,
      failing: (service, status = '503') => `${service} 返回 ${status}`,
      resetting: (service) => `${service} 重置连接`,
    },
    dies: (node) => `${node} 崩溃`,
    roleDies: (service, role) => `${service} 的${role === 'leader' ? the.leader : the.follower}崩溃`,
    inService: {
      freeze: (service, role) => `${service} 的${the[role]}卡住`,
      isolate: (service, role) => `${service} 的${the[role]}被隔离`,
      deaf: (service, role) => `${service} 的${the[role]}能发不能收`,
      mute: (service, role) => `${service} 的${the[role]}能收不能发`,
      partial: (service, role) => `${service} 的${the[role]}与某个从节点断开`,
      delayed: (service, role, ms) => `${service} 的${the[role]}的链路延迟 ${duration(ms)}`,
      rollingRestart: (service) => `${service} 滚动重启`,
      powerCut: (service) => `${service} 的所有节点断电`,
    },
    rollingRestart: '滚动重启',
    powerCut: '所有节点断电',
  },

  noticed: {
    lost: (writes, wasSilent) => `${wasSilent ? '没有写入失败，但' : ''}丢失了 ${writes} 次已确认的写入。`,
    stale: '客户端读到了旧值，或任何写入顺序都解释不了的值。',
    notBack: (ms) => `故障结束 ${duration(ms)} 后，请求仍然失败。`,
    backLate: (ms) => `故障结束后，请求又失败了 ${duration(ms)}。`,
    outage: (names, ms, isUntilHealed, unaffected) => outageOf(names, ms, null, isUntilHealed ? 0 : null, unaffected),
    outageOf,
    outageAfter: (names, ms) =>
      `故障期间服务正常，但故障结束后，所有${requestsOf(names)}失败或过慢，持续 ${duration(ms)}。`,
    badSeconds: (names, ratio) =>
      `${ratio === 1 ? '整个故障期间' : `故障期间 ${roughShare(ratio)} 的秒数里`}，都有部分${requestsOf(names)}失败或过慢。`,
    partly: (names, ratio) => `${roughShare(ratio)} 的${requestsOf(names)}失败或过慢。`,
    hangs: (names, ms) => `部分${requestsOf(names)}没有快速失败，而是卡了至少 ${duration(ms)}。`,
    storm: (link, factor) => `${link} 的调用量是平时的 ${factor} 倍。`,
    works: (requests, ratio) => `${requests} 个请求中 ${share(ratio)} 合格。`,
    nothing: '所有请求都合格。',
    slower: (name, ms, usualMs) => `${name} 仍然合格，但耗时中位数从 ${duration(usualMs)} 升到了 ${duration(ms)}。`,
    almostNothing: '只有个别请求失败或过慢。',
    back: (ms) => `服务在 ${duration(ms)} 后恢复。`,
    away: (ms, afterMs) => `请求失败了 ${duration(ms)}，直到重启后 ${duration(afterMs)} 才恢复。`,
    singlePoint: (service) => `${service} 只有一个副本，是单点故障。`,
    wrong: (names, count, example) =>
      `${listed(names)} 收到 ${count} 个声称成功、内容却不对的响应${example === null ? '' : `（${example}）`}。`,
    refusedAfterwards: (name, count, error, isLowerBound) =>
      `故障结束后，${isLowerBound ? '至少' : ''}有 ${count} 个 ${name} 请求得到“${error}”，无故障时没有出现过。`,
    gaps: (ms) => `最长有 ${duration(ms)} 没有合格响应。`,
    during: (affected, unaffected) =>
      `故障期间，${listed(affected.map(([name, ratio]) => `${roughShare(ratio)} 的 ${name} 请求`))}失败或过慢${others(unaffected)}。`,
    noLossSeen: '没有写入丢失，但这不能证明不会丢失。',
    checksHeld: '各项检查没有发现丢失，但这不能证明不会丢失。',
    lossNotChecked: '没有检查写入是否丢失。',
  },

  rows: {
    afterControl: '无故障的运行没有通过。',
    unusedLinks: (links) => `在无故障的运行中，没有请求用到 ${listed(links)}。`,
    onlySlow: (names, ratio) =>
      `无法测量：没有故障时，也有多达 ${roughShare(ratio)} 的${names.length === 0 ? '' : ` ${listed(names)} `}请求耗时过长。可能是这台电脑太忙，也可能是系统达不到它的时限。请关闭其他程序，用 --set "load[0].rate=10/s" 降低负载，或调高“promises.within”。`,
    noLinks: '没有请求发往这个服务，它与其他服务之间也没有链路。',
    impossible: (why) => `无法在这个系统上进行：${why}。`,
    notShown: (why) => `未能确认故障生效：${why}`,
    badBefore: (good) => `故障之前系统就不正常：只有 ${share(good)} 的请求合格。`,
    noValue: (name) => `记录中得不出 ${name} 的值。`,
    notReached: (nodes) => `时间用完时，${listed(nodes)} 还没有重启。`,
  },

  summary: {
    broken: (why) => `无故障的运行没有通过，所以未在负载下做任何判定。${why}`,
    failsAlone: (what) => `系统在没有故障时就不正常，所以没有在负载下尝试任何故障。${what}`,
    onlyControl: (what) => `只选择了无故障的运行。${what}`,
    noRun: '无故障的运行尚未判定。',
    tally: ({ faults, states, found, unconfirmed, expected = 0, isBesideOthers }) => {
      const { survived = 0, promised = 0, unavoidable = 0, waiting = 0 } = states
      const unknown = (states.unknown ?? 0) + (states.unverified ?? 0)
      const { 'single-point': single = 0, 'not-exercised': unexercised = 0, 'not-tried': notTried = 0 } = states
      const { 'nothing-new': nothingNew = 0 } = states
      const met = faults - waiting - unexercised
      const confirmed = Object.entries(findings).flatMap(([kind, name]) => {
        const count = found[kind as FindingKind]
        return count ? `${name} ${count} 项` : []
      })
      const noticed = single + promised + unavoidable + expected
      const lead = isBesideOthers ? '在负载下，' : ''
      const outcome =
        noticed > 0 && waiting === 0 && survived + noticed + unknown + notTried === met
          ? `${lead}未发现弱点，但 ${survived + noticed} 种故障中有 ${noticed} 种被用户察觉。`
          : `${lead}${waiting > 0 ? '已尝试的 ' : ''}${met} 种故障中，系统经受住了 ${survived} 种。`
      return [
        met > (states.unverified ?? 0) && outcome,
        confirmed.length > 0 && `已确认：${confirmed.join('，')}。`,
        unconfirmed > 0 && `${unconfirmed} 项发现未确认。`,
        single > 0 && `${single} 种崩溃击中了单点。`,
        nothingNew > 0 && `${nothingNew} 种导致请求失败，但没有新的发现。`,
        expected > 0 && `${expected} 种导致请求失败，属于意料之中。`,
        promised > 0 && `${promised} 种导致请求失败，但在限度内。`,
        unavoidable > 0 && `${unavoidable} 种导致不可避免的中断。`,
        unexercised > 0 && `${met > 0 ? '另有 ' : ''}${unexercised} 种故障未触发。`,
        unknown > 0 && `${unknown} 种无法判定。`,
        notTried > 0 && `${notTried} 种无法尝试。`,
        waiting > 0 && `${waiting} 种故障尚未尝试。`,
      ]
        .filter(Boolean)
        .join('')
    },
  },

  page: {
    headlines: { passed: '发现弱点', failed: '发现严重问题', open: '无法判定' },
    noFindings: '未发现问题',
    incomplete: '未完成',
    findings,
    states: {
      'single-point': '单点故障',
      unknown: '无法判定',
      unverified: '未判定',
      unavoidable: '不可避免的中断',
      'nothing-new': '没有新发现',
      promised: '在限度内',
      survived: '经受住',
      'not-exercised': '未触发',
      waiting: '等待中',
      'not-tried': '未尝试',
    },
    columns: { experiment: '实验', result: '结果', runs: '运行', noticed: '用户会察觉到什么' },
    experiments: '实验',
    seen: (seen, of) => `${of} 次中 ${seen} 次`,
    took: (time, runs) => `${runs} 次运行，用时 ${time}`,
    details: '发现了什么？',
    confirmed: (seen, of) => `已确认：${of} 次运行中出现 ${seen} 次。`,
    unconfirmed: (seen, of) => `未确认：${of} 次运行中出现 ${seen} 次。`,
    works: '正常',
    asExpected: '意料之中',
    unused: (links) => `没有请求用到 ${listed(links)}。请添加会用到它的请求，或检查描述文件中的地址。`,
    limit: (time) => `超过 ${time} 的响应算作过慢。`,
    run: '结果和回放：',
    prevents: (settings, runs) => `设为 ${settings} 后，${runs} 次运行都没有出现。`,
    prevented: (settings) => `${settings} 可以避免。`,
    leaves: (finding) => `这些运行有另一个问题：${finding}。`,
    fails: (settings) => `${settings} 没能避免。`,
    unclear: (settings) => `设为 ${settings} 的运行看不出能否避免。`,
    plan: '复现它的计划',
    method: '如何判定？',
    promises: '限度',
    keepsWrites: '已确认的写入不会丢失。',
    freshReads: '读取返回最新的写入。',
    checksHold: (names) => `每次实验之后，这些检查都成立：${names.join('、')}。`,
    dataUnchecked: '没有检查数据：系统对数据没有承诺，或者它的请求无法读回数据。可以在系统描述中声明 checks。',
    within: (time) => `合格响应在 ${time} 内到达。`,
    outage: (time) => `请求最多失败 ${time}，除非描述文件写明它离不开出故障的部分。`,
    waits: (time) => `用户最多等 ${time} 就得到错误。`,
    change: '描述文件可以在“promises”下设置自己的限度，见 `faultline handbook checkup`。',
    lengths: '故障和运行',
    reaction: (reaction, fault) => `系统替换一个宕机节点用了 ${reaction}，所以节点故障持续 ${fault}。`,
    noReaction: (fault) => `没有测到故障切换，所以故障持续 ${fault}。`,
    withoutLoad: '超时测量和逐个调用每次只发送一个请求，所以每次调用都属于它。它们的发现在同一次运行中得到确认。',
    fresh:
      '在负载下，问题在两次运行中出现，且其中一次使用全新的系统，才算确认。写入丢失这类确凿的证据，只需在全新的系统上出现一次。',
    limits: '没有发现问题的实验只运行了一次，不能证明系统总能经受住这种故障。',
  },

  changes: {
    title: (a, b) => (a === b ? `${a}：变化` : `${a}与${b}`),
    columns: { before: '之前', after: '之后', change: '变化' },
    kinds: { worse: '变差', better: '变好', unclear: '不明', same: '相同' },
    headlines: { worse: '变差', better: '变好', mixed: '有好有坏', same: '没有变化', unclear: '不明' },
    sentence: (worse, better, same, unclear) =>
      `${worse} 个实验变差，${better} 个变好，${same} 个结果相同。${unclear === 0 ? '' : `${unclear} 个无法比较：发现未确认，或缺少结果。`}`,
    otherPromises: '两次体检依据的限度不同。',
    pairsOnly: '一次体检只能与另一次体检比较。',
  },

  errors: {
    nothingSelected: (pattern) => `--only ${pattern} 没有选中任何实验。`,
    experiments: (ids) => `可选的实验：${listed(ids)}。`,
    ifGrpc: 'gRPC 服务器会有更多实验。如果某个服务是 gRPC 服务器，请为它加上 speaks: grpc。',
    notFound: (id) => `没有体检 ${id}。`,
    cutOff: (id) => `体检 ${id} 正在进行，或已中断。`,
    continue: '再次开始同样的体检即可继续。',
    ownValue: (path) => `${path} 由体检为每个实验自行设定。`,
    otherValues: '--set 可用于系统的设置，以及 cluster、load、slos 和 phases.warmup。',
  },

  verb: {
    summary: '尝试常见故障，告诉你系统能经受住哪些',
    notes:
      '不写 SYSTEM 时，列出已记录的体检。`faultline compare ID ID` 显示两次体检之间的变化。退出码：确认写入丢失、违反检查、读到旧值或无法恢复，且描述文件未接受时为 99；有无法判定的项目时为 98。',
    argument: 'faultline、etcd、内置描述的名称、描述文件、compose 文件，或含有 compose 文件的目录',
    set: '修改系统的设置，或所有实验的计划取值，例如 downAfter=1s 或 cluster.nodes=5',
    only: '只运行 id 含有该词的实验，例如 leader 或 power-cut；* 代表任意文本。不写时，对服务的体检只挑选少数实验；--only "*" 运行全部实验',
    list: '只列出实验，不运行；加上 --only "*" 还会列出只在指定时才运行的实验',
    out: '把 checkup.json、HTML 报告，以及各项发现的计划和回放写入 DIR',
    none: '还没有体检记录。开始一次：faultline checkup faultline',
    ran: (run, experiment, result) => `${run}（${experiment}）：${result}`,
    works: '没有故障时系统工作正常',
    noticed: '有请求失败，但在限度内',
    disturbed: '受到干扰',
    continue: '再次执行同一条命令即可继续这次体检。',
  },

  screen: {
    otherInProgress: '另一次体检正在进行，暂时无法打开这次体检。',
    openLater: '请等它结束后再打开。这次体检的各次运行现在就可以从结果列表中打开。',
    intro: '逐一尝试常见故障，指出系统的弱点。',
    settings: '设置',
    experiments: '实验',
    listAll: '显示全部',
    selectAll: '全选',
    selectNone: '全不选',
    start: '开始体检',
    about: (experiments, time) => `${experiments} 个实验，约 ${time}。发现的问题多时会更久。`,
    stored: '体检记录',
    cutOff: '已中断',
    unfinished: '体检尚未完成',
    compare: '比较',
    openPlan: '打开计划',
    new: '新的体检',
    stop: '体检正在进行。停止并关闭 Faultline？',
    stopDetail: '已完成的运行都会保留。之后在该系统的页面点“继续”即可。',
    stopAndClose: '停止并关闭',
  },
}
