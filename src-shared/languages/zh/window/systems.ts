/** Texts about systems that files describe. */
import type * as en from '../../en/window/systems'

export const systems: typeof en.systems = {
  file: '从描述文件…',
  trust: {
    title: (name) => `允许 ${name} 执行命令吗？`,
    text: (file, variables) =>
      `${variables.length === 0 ? `${file} 是第一次使用，或者文件本身或要执行的内容有变。` : `${file} 的 ${variables.join('、')} 将使用与描述文件不同的值。`}它会在本机执行以下全部内容：`,
    sections: {
      containers: '容器',
      commands: '命令',
      programs: '程序',
      env: '环境变量',
      files: '写给各节点的文件',
      values: '复用的文本',
      settings: '设置',
      requests: '发给节点的请求',
      data: '容器用什么代替你的数据',
      host: '它能访问的本机及外部资源',
    },
    scope:
      '剩下的占位符会换成各节点的名称、目录和端口。确认只对这个目录中的这个文件有效，与设置的取值无关，也与超时、大小等数量类变量的取值无关。查找临界点时，确认也适用于两端之间的值。Faultline 不检查其中引用的程序和脚本。',
    changedText: (file, variables) =>
      `${variables.length === 0 ? `${file} 或它要执行的内容有变。` : `${file} 的 ${variables.join('、')} 将使用与描述文件不同的值。`}与你上次确认的清单相比，差异如下：`,
    unchangedText: (file) => `${file} 或它要执行的内容有变，但执行清单与你上次确认的相同。`,
    unlisted: '改动位于清单不列出的部分，例如注释、限值或容器的变量。',
    changes: '变化',
    kinds: { added: '新增', changed: '修改', removed: '删除' },
    marks: { added: '现在', removed: '之前' },
    sameLines: (n) => `${n} 行未变`,
    everything: (n) => `要执行的全部内容（${n} 项）`,
    run: '允许执行',
    cancel: '取消',
  },
  kinds: { duration: '如 500ms、5s', size: '如 16MiB', integer: '整数', flag: '开或关', choice: '选项', text: '' },
}
