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
})
