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
  'the container is replaced until the fault ends, and not killed with SIGKILL':
    '故障期间容器被替换，而不是用 SIGKILL 杀掉',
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
  'The journal has a fault {1}, and the plan has none.': '日志中有故障 {1}，计划中却没有。',
  "The plan's faults are {1}.": '计划中的故障：{1}。',
  'The journal is not JSON: {1}': '日志不是 JSON：{1}',
  'The journal is not a JSON object.': '日志不是 JSON 对象。',
  'the action failed': '操作失败',
  'A fault in the journal has no id.': '日志中有故障缺少 id。',
  'The journal has no valid time where {1} stands.': '日志中的 {1} 不是有效时间。',
  'Write times like 2026-12-24T10:00:05Z.': '时间写法如 2026-12-24T10:00:05Z。',

  'the target of an export': '导出的目标文件',
  'faultline export PLAN reads it': '它由 faultline export PLAN 读取',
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
  '{1} already stands for {2}': '{1} 已对应 {2}',
})
