/**
 * Chinese for the English messages about exports to other chaos tools, and about the results that come back from them.
 */
import { messagesOf } from '../../typed'

export const exports = messagesOf({
  'not exported: {1}: {2}': '未导出：{1}：{2}',
  'differs: {1}: {2}': '有差异：{1}：{2}',
  '{1} sends no load and judges nothing': '{1} 不发送负载，也不评判结果',
  'no selector describes its target': '没有 selector 能表达它的目标',
  'no selector describes the shape {1}': '没有 selector 能表达 shape {1}',
  'Chaos Mesh has no such fault': 'Chaos Mesh 没有这种故障',
  'no volume is emptied': '不会清空存储卷',
  'all containers of the pod get SIGTERM, not SIGKILL: a leader such as etcd’s hands over, so no election is measured':
    'Pod 的所有容器收到的是 SIGTERM 而不是 SIGKILL：etcd 等系统的 leader 会先移交领导权，因此测不到选举',
  'it lasts up to {1} instead of {2}, and may overlap the next fault: Chaos Mesh counts whole seconds':
    '持续时间最长为 {1} 而不是 {2}，可能与下一个故障重叠：Chaos Mesh 只按整秒计时',
  'a fault on a role waits for a pod that finds the leader, so it may overlap the next fault':
    '以角色为目标的故障要先等一个 Pod 找到 leader，因此可能与下一个故障重叠',
  'the drawn pod is affected in one direction only: name a node, or give leader a command in target.yaml':
    '随机选中的 Pod 只有一个方向受影响：请指定节点，或在 target.yaml 中为 leader 设置 command',
  'IOChaos works only on amd64': 'IOChaos 只支持 amd64',
  'its target is a role among some of the nodes': '它的目标是部分节点中的某个角色',
  'on a link that has another delay, the two do not add up': '如果链路上还有其他延迟，两者不会叠加',
  'the controller of the pod decides how long it is down': '宕机多久由 Pod 的控制器决定',
  'the limit applies to all connections together': '限制作用于全部连接之和',
  'partitionBehavior needs a Chaos Mesh from late 2026': 'partitionBehavior 需要 2026 年底以后的 Chaos Mesh',
  'TCP sends lost packets again when the partition ends, as with mode: stall':
    '网络分区结束后，TCP 会重传丢失的包，效果同 mode: stall',
  'packets are lost, not messages, and TCP sends them again': '丢的是数据包而不是消息，TCP 会重传',
  'packets come twice, not messages, and TCP drops the second': '重复的是数据包而不是消息，TCP 会丢弃第二份',
  'the delay does not grow': '延迟不会逐渐增加',
  'target.yaml has no data': 'target.yaml 中没有 data',
  'target.yaml has no command {1}': 'target.yaml 中没有命令 {1}',
  'it acts on everything that the pods send, not only to clients': '它作用于 Pod 发出的所有流量，不只是发给客户端的',
  'it waits for a condition ({1})': '它要等待一个条件（{1}）',
  'its image in target.yaml is only an example: write one that has kubectl and the programs of the command':
    'target.yaml 中的镜像只是示例：请换成带有 kubectl 和命令所需程序的镜像',
  'its target depends on an earlier fault': '它的目标取决于之前的故障',
  'it has more than {1} steps': '它超过 {1} 步',
  "it acts inside Faultline's own nodes": '它作用于 Faultline 自带节点的内部',
  'The PDF could not be printed: {1}': '无法生成 PDF：{1}',
  'Save the report as HTML, and print it in a browser.': '请把报告存为 HTML，再用浏览器打印。',

  'The journal has neither `run`, `items` nor `faults`.': '日志中没有 `run`、`items` 或 `faults`。',
  '`faultline handbook beyond` shows what each engine reports.': '`faultline handbook beyond` 说明了各个引擎输出什么。',
  'The journal has a fault {1}, which is not in the plan.': '日志中有故障 {1}，计划中却没有。',
  'the plan has writes, and the history has none': '计划中有写请求，历史记录中却没有',
  "The plan's faults are {1}.": '计划中的故障：{1}。',
  'The journal is not JSON: {1}': '日志不是 JSON：{1}',
  'The journal is not a JSON object.': '日志不是 JSON 对象。',
  'The journal has no fault with an id in {1}.': '日志的 {1} 不是带 id 的故障。',
  'Write each fault like `{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}`.':
    '每个故障的写法如 `{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}`。',
  'The journal has the unknown key "{1}" in {2}.': '日志的 {2} 中有未知的键“{1}”。',
  'Call it `ended`.': '请改为 `ended`。',
  'The journal has {1} twice: at {2} and at {3}.': '{1} 在日志中出现了两次：{2} 和 {3}。',
  'Keep the entry that belongs to this history.': '请只保留与这份历史记录对应的一条。',
  'In the journal, {1} ended at {2}, before it began at {3}.': '日志中 {1} 的结束时间 {2} 早于开始时间 {3}。',
  'Check the order of both times, and their time zones.': '请检查两个时间的顺序和时区。',
  'The journal has no time in {1}.': '日志的 {1} 缺少时间。',
  "The journal has {1} in {2}, which doesn't say what is the day and what the month.":
    '日志的 {2} 是 {1}，无法区分日和月。',
  'The journal has {1} in {2}, which names a time zone without its offset.':
    '日志的 {2} 是 {1}，只有时区名称，没有偏移量。',
  'The journal has {1} in {2}, which is not a valid date with a time.': '日志的 {2} 是 {1}，不是有效的日期和时间。',
  'Write times like 2026-12-24T10:00:05Z.': '时间写法如 2026-12-24T10:00:05Z。',
  'The journal has no WorkflowNodes.': '日志中没有 WorkflowNode。',
  'Save it before the Workflow is deleted: `kubectl get workflownodes,events -n NAMESPACE -o json`.':
    '请在删除 Workflow 之前保存日志：`kubectl get workflownodes,events -n NAMESPACE -o json`。',
  'The history covers {1}, and several Workflows of this plan ran then: {2}.':
    '历史记录的时间范围是 {1}，其间该计划有多个 Workflow 在运行：{2}。',
  'The history covers {1}, and the journal has no Workflow {2}, only {3}.':
    '历史记录的时间范围是 {1}；日志中没有 Workflow {2}，只有 {3}。',
  'Use the journal of this experiment, or name its Workflow with --workflow NAME.':
    '请使用本次实验的日志，或用 --workflow NAME 指定它的 Workflow。',
  'the Workflow of Chaos Mesh in the journal, if it was renamed': '日志中 Chaos Mesh 的 Workflow 名称（如果改过名）',
  'The faults lie outside the history: the journal covers {1}, and the history {2}.':
    '故障不在历史记录的时间范围内：日志的范围是 {1}，历史记录的范围是 {2}。',
  'Times without a time zone are read as UTC.': '不带时区的时间按 UTC 处理。',
  'If the journal has local times, add their zone, probably {1}.': '如果日志用的是本地时间，请加上时区，很可能是 {1}。',
  'Use the journal and the history of the same experiment, and check the clocks of both computers.':
    '请使用同一次实验的日志和历史记录，并检查两台计算机的时钟。',
  'the history covers {1}, and the experiment {2}': '历史记录的范围是 {1}，实验的范围是 {2}',
  'the history covers {1}, but has no request in {2}': '历史记录的范围是 {1}，但 {2} 之间没有请求',

  'the journal states it': '依据日志的记载',
  'the action "{1}" succeeded': '操作“{1}”成功',
  'the action "{1}" failed: {2}': '操作“{1}”失败：{2}',
  'the action "{1}" ended with exit code {2}': '操作“{1}”的退出码为 {2}',
  'the action "{1}" was interrupted, or only a dry run': '操作“{1}”被中断，或只是试运行',
  'the task that labels the leader did not finish': '给 leader 打标签的任务没有完成',
  'the task that labels the leader ended with exit code {1}; it needs the rights in rights.yaml':
    '给 leader 打标签的任务退出码为 {1}；它需要 rights.yaml 中的权限',
  'the task that labels the leader ended with exit code {1}: {2}': '给 leader 打标签的任务退出码为 {1}：{2}',
  'the journal shows only that its turn came; the proof is its event Applied in the output of `kubectl get workflownodes,events -o json`, within an hour':
    '日志只表明轮到了这一步；要证明它已生效，需要它的 Applied 事件，请在一小时内用 `kubectl get workflownodes,events -o json` 保存日志',
  'Chaos Mesh applied it to no pod before its deadline': '截止时间之前，Chaos Mesh 没有把它注入任何 Pod',
  'the journal was saved before its step had ended': '保存日志时这一步还没有结束',
  'Chaos Mesh reports: {1}': 'Chaos Mesh 报告：{1}',
  'Chaos Mesh did not apply it to {1}': 'Chaos Mesh 没有把它注入 {1}',
  'Chaos Mesh applied it to {1}': 'Chaos Mesh 已把它注入 {1}',
  'clients saw an outage begin during this step': '这一步进行期间，客户端观察到服务中断',
  'it lasted {1}, after the history of {2}': '它的时间是 {1}，晚于历史记录的范围 {2}',
  'it lasted {1}, and the history of {2} has no baseline before it':
    '它的时间是 {1}，而历史记录（{2}）在它之前没有基线阶段',
  'it lasted only {1} of the planned {2}': '它只持续了 {1}，计划是 {2}',
  'it stops every node, but all {1} requests in its time were answered at once':
    '它应使所有节点停止，但其间的 {1} 个请求都立即得到了响应',
  'The command has ended before the faults are due, so the load may end too early.':
    '故障还没到时间，命令就已结束，因此负载可能过早结束。',
  'Use one that waits for the experiment: for Chaos Mesh, `sh run.sh`.':
    '请改用会等待实验结束的命令：Chaos Mesh 用 `sh run.sh`。',

  'the target of an export': '导出的目标文件',
  'an address, e.g. http://127.0.0.1:8474': '地址，例如 http://127.0.0.1:8474',
  'an address that begins with http://': '以 http:// 开头的地址',
  'a shell command': 'shell 命令',
  'a name in Kubernetes, such as etcd-0': 'Kubernetes 中的名称，例如 etcd-0',
  'where the volume with the data is mounted, e.g. /var/lib/etcd': '数据卷的挂载路径，例如 /var/lib/etcd',
  'an absolute path': '绝对路径',
  "a shell command that prints the name of the leader's pod": '输出 leader 所在 Pod 名称的 shell 命令',
  'an image with kubectl and the programs of the command': '带有 kubectl 和命令所需程序的镜像',
  'the pod that stands for this node': '与该节点对应的 Pod',
  'the namespace of the cluster': '集群所在的 namespace',
  'a pod': 'Pod',
  'a container': '容器',
  'labels that select the pods': '用来选择 Pod 的标签',
  'the name of an image, such as registry.example/tools:1': '镜像名称，例如 registry.example/tools:1',
  '{1} is not valid in a label: use up to 63 letters and digits, with - _ . between them':
    '{1} 不能用于标签：最多 63 个字母或数字，中间可以有 - _ .',
  'the label {1} needs exactly one value': '标签 {1} 必须有且只有一个值',
  'all pods have these labels: name one that only the leader has':
    '所有 Pod 都有这些标签：请指定一个只有 leader 才有的标签',
  '{1} already stands for {2}': '{1} 已对应 {2}',
})
