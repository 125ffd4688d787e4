/** Chinese for the English messages of the command line, and its help. The numbers in braces stand for values. */
import { messagesOf } from '../../typed'

export const commands = messagesOf({
  'An argument is missing.': '缺少参数。',
  'Unexpected argument "{1}".': '多余的参数“{1}”。',
  'Unknown verb "{1}".': '没有“{1}”这个子命令。',
  'Did you mean "{1}"? `faultline --help` lists all verbs.': '是不是想输入“{1}”？`faultline --help` 列出全部子命令。',
  '`faultline --help` lists all verbs.': '`faultline --help` 列出全部子命令。',
  'Unknown option {1}. Did you mean --{2}?': '未知选项 {1}。是不是 --{2}？',
  'Unknown option {1}.': '未知选项 {1}。',
  '{1} does not take a value.': '{1} 不需要取值。',
  'formats, separated by commas: {1}': '报告格式，用逗号分隔：{1}',
  'paper of a PDF: {1} (default {2})': 'PDF 纸张：{1}（默认 {2}）',
  'report format': '报告格式',
  'paper size': '纸张大小',
  'Unknown {1} "{2}".': '未知的{1}“{2}”。',
  'Did you mean "{1}"? Valid values: {2}.': '是不是“{1}”？可选值：{2}。',
  'Valid values: {1}.': '可选值：{1}。',
  '{1} {2} is not an integer from {3} to {4}.': '{1} {2} 不是 {3} 到 {4} 之间的整数。',
  '{1} {2} is not an integer from {3} to 2^53−1.': '{1} {2} 不是 {3} 到 2^53−1 之间的整数。',
  engine: '引擎',
  verdict: '结论',
  'value of --logs': ' --logs 值',
  'value of --faults': ' --faults 值',
  'value of --ci': ' --ci 值',
  'Faultline {1}: chaos engineering for consensus clusters': 'Faultline {1}：共识集群的混沌工程实验台',
  '`faultline VERB --help` shows the options of a verb. With --json, every verb prints one JSON document.':
    '`faultline 子命令 --help` 查看各子命令的选项。加上 --json，任何子命令都只输出一个 JSON 文档。',
  'Exit codes:': '退出码：',
  'done, or the hypothesis held': '完成，或者假设成立',
  'internal error': '内部错误',
  'wrong arguments, or an error in the plan': '参数有误，或者计划有错',
  'something is missing or busy; `faultline doctor` shows what': '缺少组件或资源被占用，详见 `faultline doctor`',
  'no verdict: the run was inconclusive, invalid, stopped by a guard, or failed':
    '没有结论：无法判定、结果无效、触发熔断或运行失败',
  'the hypothesis did not hold': '假设不成立',
  'canceled with Ctrl-C': '被 Ctrl-C 取消',
  'Internal error: {1}': '内部错误：{1}',
  'Please report this error with the text above.': '请把以上内容反馈给我们。',
  'A PDF report needs Electron. {1}': '导出 PDF 需要 Electron。{1}',
  '{1} You can also export HTML and print it in a browser.': '{1}也可以导出 HTML，再用浏览器打印。',
  'The plan': '计划',
  "{1} can't be used:\n{2}": '{1}无法使用：\n{2}',
  "use this value instead of the plan's, e.g. cluster.nodes=3 or timeline[0].for=5s; may be repeated":
    '用这个值替换计划中的值，例如 cluster.nodes=3 或 timeline[0].for=5s；可重复使用',
  'Did you mean {1}?': '是不是 {1}？',
  '{1} has the variants {2}. This uses the plan as written; --variant NAME selects a variant.':
    '{1} 有这些变体：{2}。现在按原文运行，用 --variant NAME 可选择变体。',
  'The variants are {1}.': '可用的变体：{1}。',
  'Leave out --variant, or add `variants` to the plan.': '去掉 --variant，或者在计划中加上 `variants`。',
  '{1} has no variant "{2}".': '{1} 没有变体“{2}”。',
  '{1} has nothing to compare.': '{1} 没有可对比的内容。',
  'Add a section like `compare: { vary: { cluster.raft.electionTimeout: [[150ms, 300ms], [500ms, 1s]] } }`.':
    '请加上类似这样的一节：`compare: { vary: { cluster.raft.electionTimeout: [[150ms, 300ms], [500ms, 1s]] } }`。',
  'Standard input': '标准输入',
  '{1} is not in UTF-8.': '{1} 不是 UTF-8 编码。',
  'Save it as UTF-8, or convert it with iconv.': '请另存为 UTF-8，或用 iconv 转换。',
  "{1} can't be read: {2}.": '无法读取 {1}：{2}。',
  'The plan has errors with seed {1}: {2}': '计划用种子 {1} 时有错误：{2}',
  'Choose another seed, or change the plan.': '换一个种子，或者修改计划。',
  'no leader': '无 leader',
  'Stopping the run ({1}) and cleaning up.': '正在停止运行（{1}）并清理。',
  '{1} and {2} have the same title: "{3}".': '{1} 和 {2} 的标题相同：“{3}”。',
  'Give each plan a title of its own.': '请给每个计划起不同的标题。',
  'run the commands of a system description that is new here, or has changed, without asking':
    '系统描述文件是第一次使用或内容有变时，不再询问，直接执行其中的命令',
  'The description': '描述文件',
  'Read the file, then add --trust to run its commands.': '先读一遍文件，再加上 --trust 执行其中的命令。',
  'Nobody has accepted the commands of {1} yet.': '{1} 中的命令还没有人确认过。',
  'Run them? [y/N]': '是否执行？[y/N]',
  'The commands of {1} were not run.': '没有执行 {1} 中的命令。',
  'print one JSON document on stdout, and everything else on stderr':
    '在 stdout 只输出一个 JSON 文档，其余内容输出到 stderr',
  'show this help': '显示本帮助',
  'measure plans for later gates': '测量计划，作为之后门禁的基线',
  'replaces FILE, which accepts its values as the new baseline': '写入 FILE，已有内容会被替换，即接受新值为基线',
  'number of runs for each plan (default {1})': '每个计划的运行次数（默认 {1}）',
  'Unknown action "{1}".': '未知操作“{1}”。',
  '`faultline plans` lists all plans.': '`faultline plans` 列出全部计划。',
  'Valid values: save.': '可选值：save。',
  'Name the file for the baseline, such as baseline.json.': '请指定基线文件，例如 baseline.json。',
  '`faultline show {1}` lists its runs.': '用 `faultline show {1}` 查看各次运行。',
  'Close other programs, then try again.': '关掉其他程序后重试。',
  'check whether a history of operations is linearizable': '检查操作历史是否线性一致',
  'give up after this time, with the verdict "unknown" (default 60s)':
    '超过这个时间就放弃，结论为“unknown”（默认 60s）',
  '`faultline handbook clusters` describes the format of a history.':
    '`faultline handbook clusters` 说明了操作历史的格式。',
  '{1}: {2} on {3}, checked in {4} s': '{1}：{3} 上 {2}，用时 {4} s',
  '{1} is a plan, and `check` reads a history of operations.': '{1} 是计划，而 `check` 检查的是操作历史。',
  'Check a plan with: faultline plan check {1}': '检查计划请用：faultline plan check {1}',
  '--budget {1} is not a valid time limit.': '--budget {1} 不是有效的时限。',
  'Write it like 60s or 5m.': '写法如 60s 或 5m。',
  'clean up after a killed engine; runs in progress are not touched':
    '清理被强行结束的引擎留下的东西；正在进行的运行不受影响',
  'cleaned up: {1} {2}': '已清理：{1} {2}',
  'There is nothing to clean up.': '没有需要清理的。',
  'Continuing comparison {1}, which was cut off. Use --new to start again.':
    '接着上次中断的对比 {1}。要从头开始，请加 --new。',
  '{1} configurations with {2} each, and a control: the time is known after the first trial.':
    '{1} 组配置，各 {2}，外加一组对照：完成第一次试验后才能估算时间。',
  '{1} configurations with {2} each, and a control: about {3}.': '{1} 组配置，各 {2}，外加一组对照：约 {3}。',
  'Stopping the comparison ({1}) and cleaning up. The same command continues it.':
    '正在停止对比（{1}）并清理。再次执行同一条命令即可继续。',
  'measure which configuration of a plan recovers fastest, or show what differs between recorded runs':
    '测出计划中哪组配置恢复最快，或者列出几次运行之间的差异',
  'crash the leader of each configuration in the `compare` section again and again':
    '反复杀掉 `compare` 中每组配置的 leader',
  'ids of 2 to {1} recorded runs, or of 2 repeats; `faultline runs` lists them':
    '2 到 {1} 次运行的 ID，或 2 组重复运行的 ID；`faultline runs` 可列出',
  "trials of each configuration (default: the plan's)": '每组配置的试验次数（默认用计划中的）',
  'start again instead of continuing a comparison that was cut off': '从头开始，不接着上次中断的对比',
  'write comparison.json and an HTML report to DIR, and for a plan also trials.csv':
    '把 comparison.json 和 HTML 报告写到 DIR，对比计划时还有 trials.csv',
  'more reports, separated by commas: {1}': '其他报告格式，用逗号分隔：{1}',
  'paper of a PDF: a4 or letter (default a4)': 'PDF 纸张：a4 或 letter（默认 a4）',
  'check whether experiments can run on this computer, and how to fix what is missing':
    '检查本机能否做实验，以及缺少的组件怎样补齐',
  'prove this installation: open the window, run a test of five seconds, and print one JSON line':
    '验证安装：打开窗口，跑一次 5 秒的测试，并输出一行 JSON',
  'Experiments can run on this computer.': '本机可以做实验。',
  'Experiments can’t run on this computer yet. Fix the items marked with ✗.':
    '本机还不能做实验。请先处理标有 ✗ 的项目。',
  'find out what is wrong with a real cluster, and mend it; without a name, list the drills':
    '值守一个真实集群，找出故障并修好；不带名称时列出全部演练',
  'a drill from the list, a sealed drill file, any plan, or what happened in a recorded run':
    '列表中的演练、密封演练文件、任意计划，或某次运行中发生过的事',
  'repeat the drill with this seed (default: a new one)': '用这个种子重玩同一场演练（默认用新种子）',
  'play it without you: once nobody acts, once the remedy is applied. The debrief compares you with both':
    '不由你参与，先后测两遍：一遍无人处理，一遍立刻按标准做法处理。复盘时会拿你和两者比较',
  'with --measure: store the result in FILE (default: in the data folder)':
    '配合 --measure：把结果存到 FILE（默认在数据目录）',
  'with --measure: measure even if another run does': '配合 --measure：即使有其他运行在测量也照测',
  'up to {1}': '最长 {1}',
  'Play one with `faultline drill NAME`. The window has the full version.':
    '用 `faultline drill NAME` 开始一场。窗口里的演练更完整。',
  'Measuring {1} with seed {2}: this takes up to {3}.': '正在测量 {1}，种子 {2}，最长需要 {3}。',
  'Nobody acts: {1} user-seconds. The remedy at once: {2}. Outside the objective after {3}, first page after {4}.':
    '无人处理：{1} 用户·秒。立刻按标准做法处理：{2}。{3} 后服务不达标，{4} 后首次紧急告警。',
  'There is no drill, no file and no run "{1}".': '没有名为“{1}”的演练、文件或运行。',
  '`faultline drill` lists the drills, and `faultline runs` the recorded runs.':
    '`faultline drill` 列出演练，`faultline runs` 列出运行记录。',
  '{1} Say what it was with `suspect`, then read the debrief with `done`.':
    '{1}用 `suspect` 说出问题所在，再用 `done` 查看复盘。',
  'failed after {1}': '失败耗时 {1}',
  'no answer from {1}': '{1} 没有响应',
  '{1}: not possible: {2}': '{1}：无法执行：{2}',
  '{1}: in effect. `end {2}` ends it.': '{1}：已生效。用 `end {2}` 撤销。',
  '{1}: in progress.': '{1}：执行中。',
  'Commands:\n  metrics NODE [WORD] · status NODE · log NODE [WORD]   look at a node; WORD selects lines, e.g. metrics n1 fsync\n  declare                                 declare an incident\n  suspect CAUSE [NODE…] [and CAUSE [NODE…]]   say what is wrong, and where; or: suspect nothing\n      {1}\n  {2}   act on a node: restart n2\n  {3}   act on the clients, or on all nodes\n  end ID                                  end an action that lasts\n  hint                                    only after `declare`; costs {4} points\n  done                                    end the drill and read the debrief':
    '命令：\n  metrics NODE [WORD] · status NODE · log NODE [WORD]   查看节点；WORD 用来筛选行，例如 metrics n1 fsync\n  declare                                 宣布故障\n  suspect CAUSE [NODE…] [and CAUSE [NODE…]]   说出你怀疑的原因和节点；一切正常就写 suspect nothing\n      {1}\n  {2}   操作某个节点：restart n2\n  {3}   操作客户端或所有节点\n  end ID                                  撤销仍在生效的操作\n  hint                                    查看提示，须先 `declare`；每次扣 {4} 分\n  done                                    结束演练并查看复盘',
  '{1}: {2} nodes ({3}), {4} requests per second': '{1}：{2} 个节点（{3}），每秒 {4} 个请求',
  'Objective: {1}.': 'SLO：{1}。',
  'Whose? For example: {1} n1': '哪个节点？例如：{1} n1',
  '"{1}" is not a command.\n{2}': '没有命令“{1}”。\n{2}',
  '"{1}" is not a cause: did you mean {2}? The causes are {3}, and "nothing".':
    '没有原因“{1}”，是不是 {2}？可选原因：{3}，以及“nothing”。',
  '"{1}" is not a cause. The causes are {2}, and "nothing".': '没有原因“{1}”。可选原因：{2}，以及“nothing”。',
  'write a plan as an experiment for Kubernetes or the Chaos Toolkit':
    '把计划导出为 Kubernetes 或 Chaos Toolkit 的实验',
  'chaos-mesh: a Workflow for Kubernetes; chaos-toolkit: an experiment for links that pass Toxiproxy':
    'chaos-mesh：Kubernetes 的 Workflow；chaos-toolkit：针对经过 Toxiproxy 的链路的实验',
  'folder for the files (default: the name of the engine). Its {1} says where the faults act, and is kept':
    '存放文件的目录（默认用引擎名）。其中的 {1} 说明故障作用在哪里，不会被覆盖',
  'the line that `faultline up` printed, to act on that cluster (chaos-toolkit)':
    '`faultline up` 输出的那一行，用来操作该集群（chaos-toolkit）',
  'export the plan with the values of this variant': '按这个变体的取值导出计划',
  "export with this seed instead of the plan's": '用这个种子导出，而不是计划中的种子',
  'This plan has not run here, so the export lacks a result. To add it: faultline run {1} --repeat 5, then export again.':
    '这个计划还没有在本机跑过，导出文件里没有结果。要补上：先 faultline run {1} --repeat 5，再重新导出。',
  'Nothing can be exported: no fault of this plan has a counterpart.': '没有可导出的内容：计划中的故障都没有对应物。',
  '{1} of {2} faults in {3}: {4}': '{3} 中有 {1}/{2} 个故障：{4}',
  'Next: fill in {1}, and export again.': '下一步：填好 {1}，再导出一次。',
  'The target': '目标文件',
  '{1} is not the line that `faultline up` prints.': '{1} 不是 `faultline up` 输出的那一行。',
  'Start a cluster with `faultline up > cluster.json`, without --direct.':
    '用 `faultline up > cluster.json` 启动集群，不要加 --direct。',
  'list the faults that a plan can inject, find one by everyday words, or describe it with its parameters':
    '列出计划可以注入的故障，用日常说法查找，或查看某种故障的参数',
  'Unknown fault "{1}".': '未知故障“{1}”。',
  '`faultline faults` lists all faults.': '`faultline faults` 列出全部故障。',
  '"{1}" is called "{2}" in Faultline.': '“{1}”在 Faultline 中叫“{2}”。',
  '`faultline faults NAME` shows the targets and parameters of a fault.':
    '`faultline faults NAME` 查看某种故障的目标和参数。',
  'In other words: {1}': '也叫：{1}',
  'decide whether a change may pass: run plans several times, and compare with a baseline':
    '判断一次变更能否放行：把计划跑几遍，与基线对比',
  'compare with these values, which `baseline save` wrote; without it, only the limits of the plans decide':
    '与这些基线值对比，由 `baseline save` 写出；不指定时只看计划中的阈值',
  'runs of each plan (default {1}); a plan that does not pass gets as many again':
    '每个计划的运行次数（默认 {1}）；未通过的计划再跑同样多次',
  'fail if a value is worse by this share of the baseline (default {1}%)': '比基线差这么多就算未通过（默认 {1}%）',
  'write summary.md, junit.xml, gate.json and a report for each plan to DIR':
    '把 summary.md、junit.xml、gate.json 和每个计划的报告写到 DIR',
  '--worse-by {1} is not a percentage like 50%.': '--worse-by {1} 不是 50% 这样的百分比。',
  'smaller differences never fail, such as 5ms,0.2%,elections=2 (default: the spread of the baseline)':
    '小于此值的差异不算变差，例如 5ms,0.2%,elections=2（默认取基线的波动范围）',
  '--least-difference: "{1}" is not a metric with numbers.': '--least-difference：“{1}”不是数值型指标。',
  '--least-difference: "{1}" is not a valid difference.': '--least-difference：“{1}”不是有效的差值。',
  'Write it in the unit of its metric, such as 5ms, 0.2%, 2/s or elections=2.':
    '请使用指标本身的单位，例如 5ms、0.2%、2/s 或 elections=2。',
  'There is no baseline {1}.': '没有基线 {1}。',
  '`faultline baseline save plan.yaml --out baseline.json` writes one.':
    '用 `faultline baseline save plan.yaml --out baseline.json` 生成。',
  '{1} has no baseline.': '{1} 没有基线。',
  'list the pages of the handbook, or print one': '列出手册页面，或输出其中一页',
  'The handbook has no page "{1}".': '手册中没有“{1}”这一页。',
  '`faultline handbook` lists the pages.': '`faultline handbook` 列出全部页面。',
  'judge an experiment that ran elsewhere by the rules of a run': '按同样的规则评判在别处做的实验',
  'the plan that was exported': '当时导出的计划',
  'all requests, with times since 1970, as `faultline load` writes them':
    '全部请求，时间从 1970 年算起，即 `faultline load` 写出的文件',
  'when each fault began and ended: journal.json of the Chaos Toolkit, or `kubectl get workflownodes,events -o json`':
    '每个故障的起止时间：Chaos Toolkit 的 journal.json，或 `kubectl get workflownodes,events -o json`',
  'judge by the values of this variant': '按这个变体的取值评判',
  "the seed of the export, if it wasn't the plan's": '导出时用的种子，如果不是计划中的种子',
  'write report.json, report.html and history.jsonl to DIR (default: runs/RUN in the data folder)':
    '把 report.json、report.html 和 history.jsonl 写到 DIR（默认：数据目录中的 runs/RUN）',
  '--{1} is missing.': '缺少 --{1}。',
  '`faultline judge --help` shows an example.': '`faultline judge --help` 有示例。',
  '{1} has no requests.': '{1} 中没有请求。',
  "The times of {1} don't count from 1970, so they can't be compared with those of the journal.":
    '{1} 中的时间不是从 1970 年算起，无法与故障时间对应。',
  '`faultline load` writes such a history.': '`faultline load` 写出的历史可以用。',
  "send a plan's load to a cluster that runs elsewhere, and write the history":
    '把计划中的负载发给别处的集群，并写出操作历史',
  'the plan with the load, its clients and the system': '包含负载、客户端和系统的计划',
  'where clients connect: one address for each node of the plan, or a single one for all':
    '客户端连接的地址：每个节点一个，或者共用一个',
  'start this shell command when the load begins, such as `chaos run experiment.yaml`, and wait for its end':
    '负载开始时启动这条 shell 命令，例如 `chaos run experiment.yaml`，并等它结束',
  'use the values of this variant': '使用这个变体的取值',
  "use this seed instead of the plan's": '用这个种子，而不是计划中的种子',
  'write the history to FILE (default history.jsonl)': '把操作历史写到 FILE（默认 history.jsonl）',
  'Name the addresses of the cluster: there is no default.': '请给出集群地址，没有默认值。',
  '{1}: {2} s of load to {3}': '{1}：向 {3} 施加 {2} s 负载',
  'The load begins.': '开始施加负载。',
  '{1} requests could not be sent in time: lower the rate.': '{1} 个请求没能按时发出，请降低请求速率。',
  '{1} requests in {2}. Next, with the times of the faults:\n  faultline judge --plan {3} --history {4} --journal journal.json':
    '{2} 中共 {1} 个请求。下一步，配上故障时间：\n  faultline judge --plan {3} --history {4} --journal journal.json',
  'The plan has {1} nodes, and {2} addresses are given.': '计划有 {1} 个节点，却给了 {2} 个地址。',
  'Name one address for each node, or a single one for all.': '请为每个节点给出一个地址，或者共用一个。',
  '{1} is not an address like http://host:2379.': '{1} 不是 http://host:2379 这样的地址。',
  'Encrypted connections are not possible: use `kubectl port-forward`, for example.':
    '不支持加密连接，可以用 `kubectl port-forward` 等方式。',
  'The command ended with code {1}: {2}': '命令结束，退出码 {1}：{2}',
  'The history is not complete: repeat the experiment.': '操作历史不完整，请重做实验。',
  '{1} of {2} requests succeeded': '{2} 个请求中 {1} 个成功',
  '{1} exists already.': '{1} 已存在。',
  'Choose another name.': '请换一个名称。',
  'open the window': '打开窗口',
  'There is no display (DISPLAY and WAYLAND_DISPLAY are not set).':
    '没有图形界面（未设置 DISPLAY 和 WAYLAND_DISPLAY）。',
  'Start it in a desktop session. The command line needs no display: `faultline run quick`.':
    '请在桌面会话中启动。命令行不需要图形界面：`faultline run quick`。',
  'check a plan, or show the exact calls that it will make without running it':
    '检查计划，或者在不运行的情况下列出它会发出的全部调用',
  'list errors with their positions, and suggest fixes': '列出错误及位置，并给出修改建议',
  'dry run: print when each fault is injected, and with which calls': '空跑：输出每个故障何时注入、用哪些调用',
  'a file, a plan that ships, or - for standard input': '文件、自带的计划，或用 - 表示标准输入',
  'expand the plan with the values of this variant': '按这个变体的取值展开计划',
  "expand with this seed instead of the plan's": '用这个种子展开，而不是计划中的种子',
  'Unknown action "plan {1}".': '未知操作“plan {1}”。',
  'The actions are "plan check FILE" and "plan expand FILE".': '可用操作：“plan check FILE”和“plan expand FILE”。',
  '{1}: valid, with warnings': '{1}：有效，但有警告',
  'detects a full outage after {1}': '完全中断 {1} 后触发',
  'alert on {1}, {2}, {3}: {4}': '{1} 的告警，{2}，{3}：{4}',
  'Plans: faultline run NAME': '计划：faultline run NAME',
  'Comparisons of settings: faultline compare NAME': '参数对比：faultline compare NAME',
  'Incidents that happened: faultline run NAME --variant bad, then --variant good':
    '真实事故：先 faultline run NAME --variant bad，再 --variant good',
  'Drills, which hide a failure: faultline drill NAME': '故障演练，故障事先不公布：faultline drill NAME',
  'list the plans, comparisons, scenarios and drills that ship; their names work wherever a plan file does':
    '列出自带的计划、参数对比、事故案例和演练；凡是要计划文件的地方，都能直接写它们的名称',
  '`faultline new my-plan.yaml` writes a plan of your own to begin with.':
    '`faultline new my-plan.yaml` 可生成一份自己的计划。',
  'export the report of a recorded run, repeat or comparison to files': '把某次运行、重复运行或对比的报告导出为文件',
  'folder for the files (default: the current folder)': '存放文件的目录（默认当前目录）',
  'Without --format, the report is HTML. File names contain title and id, and no file is replaced. HTML and JSON are also written as report.html and report.json, which only replace those of the same run.':
    '不带 --format 时导出 HTML。文件名包含标题和 ID，不会覆盖已有文件。HTML 和 JSON 还会另存为 report.html 和 report.json，只覆盖同一次运行的文件。',
  '{1} belongs to another run and was not replaced.': '{1} 属于另一次运行，没有覆盖。',
  'The same command continues the repeat.': '再次执行同一条命令即可接着跑。',
  'run a plan and report whether its hypothesis held': '运行计划，并报告假设是否成立',
  'run the plan with the values of this variant (default: the plan as written)': '按这个变体的取值运行（默认按原文）',
  'run the plan N times, with one seed after another, and summarize the runs; the same command continues a stopped repeat':
    '把计划跑 N 次，每次换一个种子，并汇总结果；再次执行同一条命令可接着跑',
  'with --repeat: start again instead of continuing': '配合 --repeat：从头开始，不接着跑',
  'run even if another run is measuring; marks both runs invalid': '即使有其他运行在测量也照跑；两次运行都会标为无效',
  '--new needs --repeat.': '--new 要和 --repeat 一起用。',
  'Cleaned up after an engine that was killed: {1} {2}': '已清理被强行结束的引擎留下的：{1} {2}',
  'Stopping the run ({1}) and cleaning up': '正在停止运行（{1}）并清理',
  'list and search the recorded runs, newest first; add a note or tags to runs, or delete them':
    '列出并搜索运行记录，新的在前；也可添加备注和标签，或删除',
  'only these runs, or the runs of a repeat; required to change them': '只看这些运行，或某组重复运行；修改时必填',
  'words that occur in the title, run id, note, tags or faults': '标题、运行 ID、备注、标签或故障中出现的词',
  'only runs with this tag': '只看带这个标签的运行',
  'only runs of the plan with this title': '只看这个标题的计划',
  'only runs that began longer ago, e.g. 30d, 2w or 12h': '只看早于这个时间的运行，例如 30d、2w 或 12h',
  'replace the note of each RUN': '替换每个 RUN 的备注',
  'replace the tags of each RUN, separated by commas; "" removes all': '替换每个 RUN 的标签，用逗号分隔；"" 表示清空',
  'delete each RUN, or all runs found with --older-than, which can’t be undone':
    '删除每个 RUN，或 --older-than 找到的全部运行；无法撤销',
  'with --delete: delete only the records; verdict and report stay': '配合 --delete：只删原始记录，保留结论和报告',
  'The run to change is missing.': '没有指定要修改的运行。',
  'Put its id after `runs`, or use --older-than with --delete. `faultline runs` lists the recorded runs.':
    '在 `runs` 后面写上 ID，或者把 --older-than 和 --delete 一起用。`faultline runs` 列出运行记录。',
  '--keep-results needs --delete.': '--keep-results 要和 --delete 一起用。',
  'There is no run "{1}".': '没有运行“{1}”。',
  '`faultline runs` lists the recorded runs.': '`faultline runs` 列出运行记录。',
  'There are no recorded runs yet. Start with: faultline run quick': '还没有运行记录。从这里开始：faultline run quick',
  'None of the {1} recorded runs match.': '{1} 条运行记录中没有符合条件的。',
  'The key figures of {1} runs from an earlier version are not calculated yet. Repeat the command to continue.':
    '旧版本留下的 {1} 次运行还没算出关键指标。重复执行命令即可继续。',
  'Deleted the records of {1} ({2}).': '已删除 {1}的原始记录（{2}）。',
  'Deleted {1} ({2}).': '已删除{1}（{2}）。',
  '--older-than {1} is not an age.': '--older-than {1} 不是有效的时长。',
  'Write a number and its unit, such as 30d, 2w or 12h.': '写数字加单位，例如 30d、2w 或 12h。',
  'Did you mean "{1}"?': '是不是“{1}”？',
  'The note or a tag is too long, or there are too many tags.': '备注或标签太长，或者标签太多。',
  'A note has at most 2,000 characters, a tag 40, and a run 20 tags.':
    '备注最多 2,000 字，标签最多 40 字，每次运行最多 20 个标签。',
  '(records deleted)': '（原始记录已删除）',
  'list real incidents, and reproduce them with a bad and a good configuration':
    '列出真实事故，并用会出事和扛得住的两组配置复现',
  'run both configurations of all scenarios, or of these, e.g. 1,7,13 (exit code 0: every run ended with the expected verdict; 99: at least one did not; 98: a run was invalid)':
    '运行全部案例或指定案例的两组配置，例如 1,7,13（退出码 0：结论全部符合预期；99：至少一个不符；98：有运行无效）',
  'inject faults repeatedly, and compare the recovery times of the cluster, or of an application on valkey or postgresql':
    '反复注入故障，比较集群的恢复时间，或 valkey、postgresql 之上应用的恢复时间',
  'run nothing; use the newest valid recorded run of each plan': '不运行，直接用每个计划最近一次有效的运行记录',
  'write the result table to FILE (Markdown)': '把结果表写到 FILE（Markdown）',
  'update the result table in the handbook; rows of other scenarios stay': '更新手册中的结果表，其他案例的行不变',
  'Unknown action "scenarios {1}".': '未知操作“scenarios {1}”。',
  '– {1} {2} was skipped. {3} {4}': '– 已跳过 {1} {2}。{3}{4}',
  'There is no recovery table for {1}.': '没有 {1} 的恢复时间表。',
  'There is one for {1}.': '有 {1} 的。',
  'There is no scenario {1}.': '没有案例 {1}。',
  'The scenarios are {1}, or their names in `faultline plans`.': '可用案例：{1}，或者用 `faultline plans` 中的名称。',
  'There is no completed run of the current plan "{1}".': '当前的计划“{1}”还没有完整跑过。',
  'Run it once without --recorded.': '去掉 --recorded 先跑一次。',
  'show the verdict and key figures of a recorded run or repeat, or the answer of a comparison; with --json, its JSON file':
    '显示某次运行、重复运行的结论和关键指标，或某次对比的结论；加 --json 则输出其 JSON 文件',
  'judge an old run by today’s rules, however long it takes (default: at most 5 s)':
    '按现行规则重新评判旧的运行，不限时间（默认最多 5 s）',
  'This is the reported result. `--judge-again` shows whether today’s rules lead to the same.':
    '这是当时的结果。用 `--judge-again` 可以看看按现行规则是否一致。',
  'all invariants held, and every cluster converged': '不变量全部成立，每个集群都已收敛',
  'runs whole clusters in virtual time and checks every step; sim election: measures the time without a leader':
    '在虚拟时间里运行整个集群并逐步检查；sim election：测量无 leader 的时间',
  'start a system that a file describes, and compare its answers with the description':
    '启动描述文件中的系统，并核对它的响应与描述是否一致',
  "use this value for one of the description's settings, e.g. timeout=5s; may be repeated":
    '设置描述文件中的某个参数，例如 timeout=5s；可重复使用',
  '`faultline handbook systems` explains how to describe a system. Exit 0 = it works, 99 = it does not, 3 = a program is missing.':
    '`faultline handbook systems` 说明怎样描述一个系统。退出码 0 = 正常，99 = 不正常，3 = 缺少程序。',
  'Use `faultline system try FILE`.': '请用 `faultline system try FILE`。',
  'The system works as described.': '系统与描述一致。',
  'The system does not work as described yet.': '系统与描述还不一致。',
  'start a cluster without an experiment; it prints its addresses as JSON and runs until Ctrl-C':
    '只启动集群，不做实验；以 JSON 输出地址，运行到 Ctrl-C 为止',
  'faultline (default) or etcd: the addresses are then those of real etcd members, for etcdctl and any client':
    'faultline（默认）或 etcd：后者给出真实 etcd 成员的地址，可用 etcdctl 或任意客户端连接',
  'number of nodes, 1 to 9 (default 5)': '节点数，1 到 9（默认 5）',
  'use the `cluster` section of this plan; --nodes then replaces its nodes with N equal voters':
    '使用该计划的 `cluster` 部分；再加 --nodes 则改为 N 个对等的投票成员',
  'connect nodes and clients directly, without Toxiproxy': '节点和客户端直连，不经过 Toxiproxy',
  "store the nodes' data, the Prometheus files and any traces in DIR, and keep them":
    '把节点数据、Prometheus 文件和链路追踪存到 DIR 并保留',
  '`faultline handbook clusters` lists the HTTP requests that a cluster answers.':
    '`faultline handbook clusters` 列出集群支持的 HTTP 请求。',
  '--set changes a plan, and none is given.': '--set 用来修改计划，但没有给出计划。',
  'Add --plan FILE.': '请加上 --plan FILE。',
  "The plan's system is {1}.": '计划中的系统是 {1}。',
  'Leave out --system, or change `cluster.system` in the plan.': '去掉 --system，或者修改计划中的 `cluster.system`。',
  'Faultline breaks a real cluster on this computer and shows what its clients notice.\n  faultline run quick      crash the leader of five nodes under load, and judge the result (about 30 s)\n  faultline open           open the window: plan, watch, compare and train\n  faultline plans          list what else ships; `faultline new my-plan.yaml` writes a plan of your own\n  faultline --help         list everything that the command line can do':
    'Faultline 在本机把真实集群弄出故障，让你看到客户端会受到什么影响。\n  faultline run quick      在负载下杀掉五节点集群的 leader，并评判结果（约 30 秒）\n  faultline open           打开窗口：做计划、看实时、比参数、练演练\n  faultline plans          列出自带的全部内容；`faultline new my-plan.yaml` 可生成自己的计划\n  faultline --help         列出命令行的全部功能',
  'Run the quick experiment now? [Y/n]': '现在就运行 quick 实验吗？[Y/n]',
  'write a small commented plan to start from, or a pipeline that runs your plans':
    '写出一份带注释的小计划，或者运行计划的流水线',
  'write a workflow that runs a gate for each pull request (.github/workflows/faultline.yml)':
    '写出为每个 PR 跑门禁的工作流（.github/workflows/faultline.yml）',
  'write jobs that run a gate for each merge request (.gitlab-ci.yml)':
    '写出为每个合并请求跑门禁的任务（.gitlab-ci.yml）',
  'write a Containerfile for an image that runs plans without root or a display':
    '写出 Containerfile，镜像无需 root 和图形界面即可运行计划',
  'seeds 1 to N, or A to B, both included (default 100)': '种子 1 到 N，或 A 到 B（含两端，默认 100）',
  'voters of every cluster, 1 to 9 (default: 3 to 7, drawn from the seed)':
    '每个集群的投票成员数，1 到 9（默认 3 到 7，由种子决定）',
  'whether faults are injected (default all)': '是否注入故障（默认 all）',
  'replays one seed with only these faults; a failure lists the ones that it needs':
    '只带这些故障重放一个种子；失败时会列出需要哪些',
  'sim election:': 'sim election：',
  'nodes of the cluster, including the leader that crashes (default 5)': '集群节点数，含崩溃的 leader（默认 5）',
  'shortest and longest election timeout in ms (default 150..300)': '最短和最长选举超时，单位 ms（默认 150..300）',
  'time for a request and its answer; one way takes half of it ± 10 % (default 15)':
    '一来一回的时间，单程为其一半 ±10%（默认 15）',
  'number of crashes (default 1000)': '崩溃次数（默认 1000）',
  'equal seeds give equal elections (default 1)': '种子相同，选举就相同（默认 1）',
  'equal: every survivor can win; handicapped (default): half of them have shorter logs and can not':
    'equal：每个幸存者都能胜出；handicapped（默认）：有一半日志较短，无法胜出',
  'add `source <(faultline completion bash)` to ~/.bashrc': '把 `source <(faultline completion bash)` 加到 ~/.bashrc',
  'add `source <(faultline completion zsh)` to ~/.zshrc, after `compinit`':
    '把 `source <(faultline completion zsh)` 加到 ~/.zshrc 的 `compinit` 之后',
  'run `faultline completion fish > ~/.config/fish/completions/faultline.fish`':
    '执行 `faultline completion fish > ~/.config/fish/completions/faultline.fish`',
  'This page may not send requests to Faultline.': '这个页面无权向 Faultline 发送请求。',
  'There is no channel {1}.': '没有通道 {1}。',
  'faultline: the window could not be opened: {1}': 'faultline: 无法打开窗口：{1}',
  'faultline: {1} could not be read: {2}': 'faultline: 无法读取 {1}：{2}',
  'faultline: the settings in {1} are ignored: {2}': 'faultline: 已忽略 {1} 中的设置：{2}',
  'faultline: the window position in {1} is ignored: {2}': 'faultline: 已忽略 {1} 中的窗口位置：{2}',
  'faultline: the page ended ({1}); reloading it': 'faultline: 页面意外结束（{1}），正在重新加载',
  'the window stayed blank': '窗口一直是空白',
  'no request succeeded': '没有请求成功',
  'the fault had no effect': '故障没有生效',
  'the cleanup is incomplete': '清理不完整',
  'The window could not be opened: {1}': '无法打开窗口：{1}',
  'Start `faultline open` in a terminal to see all messages.': '在终端中运行 `faultline open` 可以看到全部输出。',
  'the parent process ended': '父进程已结束',
  'faultline: the output could not be written: {1}': 'faultline: 无法写出结果：{1}',
  'Free some space, or write the output to another file.': '请腾出一些空间，或写到别的文件。',
  'No baseline was written. The same command continues.': '没有写出基线。再次执行同一条命令即可接着测。',
  'There is no completion for "{1}".': '没有适用于“{1}”的补全脚本。',
  'The shells are {1}.': '支持的 shell：{1}。',
  'Set FAULTLINE_PACKAGE in it to the address of Faultline.':
    '把其中的 FAULTLINE_PACKAGE 设为 Faultline 安装包的地址。',
  'Put plans into the folder faultline: `faultline new faultline/leader-crash.yaml` writes one.':
    '把计划放进 faultline 目录，可用 `faultline new faultline/leader-crash.yaml` 生成一个。',
  'Push both to the main branch, which measures the baseline. Then pull requests are compared with it.':
    '把两者推送到主分支，流水线会在那里测出基线，之后每个 PR 都与它对比。',
  'Push them to the default branch, which measures the baseline. Then merge requests are compared with it.':
    '推送到默认分支，流水线会在那里测出基线，之后每个合并请求都与它对比。',
  'Name another file: `faultline new --ci github .github/workflows/gate.yml`.':
    '请换一个文件名：`faultline new --ci github .github/workflows/gate.yml`。',
  'Add it to .gitlab-ci.yml: include: [{ local: {1} }]': '在 .gitlab-ci.yml 中引入它：include: [{ local: {1} }]',
  'Write the jobs to another file, and include it: `faultline new --ci gitlab .gitlab/faultline.yml`.':
    '把任务写到另一个文件，再引入它：`faultline new --ci gitlab .gitlab/faultline.yml`。',
  'Build and run the image: its first lines have the commands.': '构建并运行镜像，命令写在文件开头几行。',
  'Name another file: `faultline new --ci container faultline.Containerfile`.':
    '请换一个文件名：`faultline new --ci container faultline.Containerfile`。',
  "alert on {1}, {2}, {3}: can't fire: {4}": '{1} 的告警，{2}，{3}：不可能触发：{4}',
  'The actions are "scenarios", "scenarios run [NUMBERS]" and "scenarios recovery [valkey | postgresql]".':
    '可用操作：“scenarios”、“scenarios run [编号]”和“scenarios recovery [valkey | postgresql]”。',
  'A tag can have at most 40 characters.': '标签最多 40 个字符。',
  'A run can have at most 20 tags.': '每次运行最多 20 个标签。',
  'Film of the run': '运行回放',
  'Usage: {1}': '用法：{1}',
  'Wrote {1}. Next:': '已写入 {1}。下一步：',
  'Baseline: {1}': '基线：{1}',
  'Deleted the records of run {1} ({2}).': '已删除运行 {1} 的原始记录（{2}）。',
  'Deleted run {1} ({2}).': '已删除运行 {1}（{2}）。',
  'Deleted the records of {1} runs ({2}).': '已删除 {1} 次运行的原始记录（{2}）。',
  'Deleted {1} runs ({2}).': '已删除 {1} 次运行（{2}）。',
  '{1} · seed {2} · {3} s': '{1} · 种子 {2} · {3} s',
  'when {1}, for {2} s': '{1} 时，持续 {2} s',
  required: '必填',
  optional: '可选',
  default: '默认',
  duration: '时长',
  integer: '整数',
  text: '文本',
  flag: 'true 或 false',
  '{1} needs a value.': '{1} 需要取值。',
  '{1}/{2} trials': '{1}/{2} 次试验',
  '{1}/{2} trials, {3} left': '{1}/{2} 次试验，还需 {3}',
  '{1}: {2} nodes': '{1}：{2} 个节点',
  'faultline: {1} failed: {2}': 'faultline: {1} 失败：{2}',
})
