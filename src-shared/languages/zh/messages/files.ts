/** Chinese for the English messages about output files, trusted files, and files in the wrong place. */
import { messagesOf } from '../../typed'

export const files = messagesOf({
  '{1} is an input of this command.': '{1} 是本命令的输入文件。',
  "{1} is not known to be Faultline's output.": '无法确认 {1} 是 Faultline 生成的。',
  '{1} was changed after Faultline wrote it.': '{1} 在 Faultline 写入之后被修改过。',
  '{1} is the output of another Faultline command.': '{1} 是另一条 Faultline 命令的输出。',
  '{1} is read-only.': '{1} 是只读文件。',
  '{1} is a symbolic link.': '{1} 是符号链接。',
  '{1} is a folder.': '{1} 是目录。',
  'Faultline does not replace it.': 'Faultline 不会覆盖它。',
  'It stays as it is, and the new file is {1}.': '该文件保持不变，新文件为 {1}。',
  'Choose another {1}.': '请换一个 {1}。',
  'Move or delete it, or choose another {1}.': '请移走或删除它，或换一个 {1}。',
  'Nothing can be written to {1} {2}: {3}': '无法写入 {1} {2}：{3}',
  '{1} was written or changed by another program, and was not replaced.': '{1} 由其他程序写入或修改过，未被覆盖。',
  'The history was saved as {1} instead.': '请求历史已改存为 {1}。',
  'The {1} requests until then are in {2}.': '此前的 {1} 个请求已保存在 {2}。',

  '{1} runs instead of {2}': '用 {1} 代替 {2} 运行',
  'a replacement for {1}, which is not installed': '{1} 未安装，由它代替',
  'not installed': '未安装',
  'not installed, nor is its replacement {1}': '未安装，其替代程序 {1} 也未安装',
  'where it is missing, {1} runs instead': '缺少它时改为运行 {1}',
  'a plan can also choose {1}': '计划还可以选择 {1}',
  'A text of the description is longer than 16 MiB when it is filled in.':
    '描述中有一段文本在填入占位符后超过 16 MiB。',

  'this is {1}, not {2}: {3} (see `faultline handbook {4}`)': '这是{1}，不是{2}：{3}（见 `faultline handbook {4}`）',
  "this is {1}, which Faultline can't import: {2} (see `faultline handbook {3}`)":
    '这是{1}，Faultline 无法导入：{2}（见 `faultline handbook {3}`）',
  'a plan': '计划',
  'a history of requests': '请求历史',
  'a journal of faults': '故障日志',
  'a baseline': '基线文件',
  'the output of `faultline up`': '`faultline up` 的输出',
  'the result of a run, a repeat, a comparison or a gate': '运行、重复运行、对比或门禁的结果',
  'a Chaos Mesh experiment': ' Chaos Mesh 实验',
  'a LitmusChaos experiment': ' LitmusChaos 实验',
  'an OpenSLO file': ' OpenSLO 文件',
  'a Kubernetes manifest': ' Kubernetes 清单',
  'a Docker Compose file': ' Docker Compose 文件',
  'a Chaos Toolkit experiment': ' Chaos Toolkit 实验',
  'a Toxiproxy configuration': ' Toxiproxy 配置',
  'a Jepsen history': ' Jepsen 操作历史',
  'a k6 script': ' k6 脚本',
  'a k6 result': ' k6 结果',
  'a Dockerfile': ' Dockerfile',
  'a Procfile': ' Procfile',
  'pass its id to `faultline show RUN`': '请把它的 id 传给 `faultline show RUN`',
  'measure a baseline with `faultline baseline save PLAN --out FILE`':
    '请用 `faultline baseline save PLAN --out FILE` 测量基线',
  'a plan names its description in `cluster.system`': '计划通过 `cluster.system` 指定描述文件',
  'run it with `faultline run FILE`, or check it with `faultline plan check FILE`':
    '请用 `faultline run FILE` 运行，或用 `faultline plan check FILE` 检查',
  'start it with `faultline system try FILE`, or name it in `cluster.system` of a plan':
    '请用 `faultline system try FILE` 启动，或写在计划的 `cluster.system` 中',
  '`faultline export PLAN` reads it from the folder in --out': '`faultline export PLAN` 会从 --out 目录中读取它',
  'pass it to `faultline gate PLAN --baseline FILE`': '请把它传给 `faultline gate PLAN --baseline FILE`',
  'pass it to `faultline check FILE`, or to `faultline judge --history FILE`':
    '请把它传给 `faultline check FILE` 或 `faultline judge --history FILE`',
  'pass it to `faultline judge --journal FILE`': '请把它传给 `faultline judge --journal FILE`',
  'pass it to `faultline export PLAN --cluster FILE`': '请把它传给 `faultline export PLAN --cluster FILE`',
  'write its faults into the `timeline` of a plan': '请把其中的故障写进计划的 `timeline`',
  'write its faults into the `timeline` of a plan, which `faultline export PLAN` turns into a Workflow':
    '请把其中的故障写进计划的 `timeline`，再用 `faultline export PLAN` 导出为 Workflow',
  'write its faults into the `timeline` of a plan, which `faultline export PLAN` turns into an experiment':
    '请把其中的故障写进计划的 `timeline`，再用 `faultline export PLAN` 导出为实验',
  'save the journal with `kubectl get workflownodes,events -o json`':
    '请用 `kubectl get workflownodes,events -o json` 保存故障日志',
  'pass the journal.json that `chaos run` writes': '请传入 `chaos run` 生成的 journal.json',
  'move it away, export again, and fill in the new target.yaml': '请移走它，重新导出，再填写新的 target.yaml',
  'write its objectives into the `slos` of a plan': '请把其中的目标写进计划的 `slos`',
  'write the command of each container into a system description': '请把每个容器的命令写进系统描述',
  'write the command of each service into a system description': '请把每个服务的命令写进系统描述',
  'write the command that it starts into a system description': '请把它启动的命令写进系统描述',
  'write its commands into `run` of a system description': '请把其中的命令写进系统描述的 `run`',
  'describe your system, and Faultline creates a proxy for each link': '请描述你的系统，Faultline 会为每条链路创建代理',
  'convert each invocation and its completion to one line of JSON for `faultline check FILE`':
    '请把每次调用及其结果合并成一行 JSON，再交给 `faultline check FILE`',
  'write its rate into the `load` of a plan, and its thresholds into `expect`':
    '请把请求速率写进计划的 `load`，把阈值写进 `expect`',
  'record single requests with `faultline load`': '请用 `faultline load` 记录每个请求',
})
