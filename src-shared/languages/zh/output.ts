/** Why a file that a command would write has to stay as it is. */
import type * as en from '../en/output'

export const output: typeof en.output = {
  obstacles: {
    input: (path) => `${path} 是本命令的输入文件。`,
    foreign: (path) => `无法确认 ${path} 是 Faultline 生成的。`,
    edited: (path) => `${path} 在 Faultline 写入之后被修改过。`,
    'other-purpose': (path) => `${path} 是另一条 Faultline 命令的输出。`,
    'read-only': (path) => `${path} 是只读文件。`,
    link: (path) => `${path} 是符号链接。`,
    folder: (path) => `${path} 是目录。`,
  },
  chooseAnother: (option) => `Faultline 不会覆盖它。请换一个 ${option}。`,
  moveIt: (option) => `Faultline 不会覆盖它。请移走或删除它，或换一个 ${option}。`,
  renamed: (name) => `该文件保持不变，新文件为 ${name}。`,
  unwritable: (option, dir, reason) => `无法写入 ${option} ${dir}：${reason}`,
  historySaved: (path) => `请求历史已改存为 ${path}。`,
}
