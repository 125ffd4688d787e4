/** Errors in the text and structure of a plan, and in changes to it. */
import type * as en from '../en/plan-syntax'

export const planSyntax: typeof en.planSyntax = {
  plan: {
    tooDeep: (depthMax) => `嵌套超过 ${depthMax} 层，不是计划`,
    empty: '计划是空的',
    noVersion: '缺少 faultline：计划格式的版本',
    unknownVersion: (node, version) => `${node}不是计划格式的已知版本，只有 ${version}`,
    tooManyAliases: (aliasesMax) => `超过 ${aliasesMax} 个别名`,
    noAnchor: (source) => `这个别名之前没有锚点 &${source}`,
    tooLarge: '计划最多 1 MiB',
  },

  map: {
    missing: (key, help) => `缺少 ${key}：${help}`,
    comment: (comment) => `文本在 #${comment} 之前就结束了，因为 YAML 把 # 当作注释的开头`,
    invalidKey: (keyNode) => `${keyNode} 不是有效的键`,
    twice: (key) => `${key} 重复了`,
    unknownKey: (key) => `未知的键“${key}”`,
    tooManyKeys: (keysMax) => `一个映射中超过 ${keysMax} 个键`,
    mergeNeedsMap: (merged) => `<< 用来合并映射的键，而这里是${merged}`,
    tooManyItems: (itemsMax) => `一个列表中超过 ${itemsMax} 项`,
    notList: (found) => `这里应是列表，而不是${found}`,
    notMap: (found, keys) => `这里应是映射${keys.length === 0 ? '' : `（${keys.join('、')}）`}，而不是${found}`,
  },

  file: {
    tooLarge: (what, bytesMax) => `${what}最多 ${bytesMax} KiB`,
    tooDeep: (what) => `嵌套太深，不可能是${what}`,
    empty: (key, version) => `文件是空的：请以 ${key}: ${version} 开头`,
    unknownVersion: (root, what, version) => `${root} 不是${what}的已知版本，只有 ${version}`,
    version: '格式的版本',
  },

  yaml: {
    placeholder: (match) => `${match} 是没有取值的占位符：请先填好模板，例如用 envsubst`,
    braces: (text) => `${text} 没有加引号，YAML 会把花括号当作语法`,
    unquotedCondition: (condition) => `${condition} 没有加引号，YAML 会把 > 或 ! 当作语法`,
    curlyQuote: (match) => `${match} 是弯引号，YAML 会把它当作普通字符`,
    ordinarySpace: '普通空格',
    specialSpace: '这是特殊空格，YAML 会把它当作普通字符',
    spaceMissing: (key) => `${key}: 后面缺少空格`,
    colonInText: '这段文本含有 ": "，YAML 会把它当作键：请加引号',
    emptyLine: '空行',
    tabs: 'YAML 不能用制表符缩进，请用空格',
    nestedMap: '这个值含有 ": "，或者缩进得像映射：请加引号，或修正缩进',
    secondDocument: '计划只能是一个文档，而 --- 之后还有一个',
    tags: '计划中不允许使用标签（以 ! 开头的词）',
    markdown: '这是包住计划的 Markdown 代码块标记，请删掉',
    invalid: (reason) => `不是有效的 YAML：${reason}`,
  },

  variants: {
    tooMany: (variantsMax) => `计划最多有 ${variantsMax} 个变体`,
    invalidName: (name) => `“${name}”不是有效的变体名：最多 40 个字母、数字、点、短横线和下划线`,
    notPath: (path) => `“${path}”不是计划中的路径`,
    nested: '变体不能修改 variants',
    inVariant: (name, message) => `变体 ${name}：${message}`,
    notList: (soFar) => `${soFar} 不是列表`,
    itemGap: (soFar, count) => `${soFar} 有 ${count} 项，下一个要加的是 ${soFar}[${count}]`,
    notMap: (soFar) => `${soFar} 不是映射：请整体设置 ${soFar}`,
  },

  edit: {
    absent: (path) => `${path} 不存在`,
    notList: (path) => `${path} 不是列表。`,
    invalidYaml: '文本不是有效的 YAML，请先修正。',
    notPath: (path) => `${path} 不是计划中的路径。`,
    fromAnchor: (path, source) => `${path} 来自锚点 &${source}，请在文本中那里修改。`,
    notMap: (steps) => `${steps} 不是映射。`,
    invalidPlan: '计划无效。',
    cannotInject: (fault) => `${fault} 无法注入。`,
    notOffered: (fault) => `这个系统没有适用于 ${fault} 的目标。`,
    noPlace: (fault, reason) => `${fault} 无法加入这个计划：${reason}`,
  },

  set: {
    incomplete: (setting) => `--set ${setting} 没有路径和取值`,
    unknownPath: (setting, path) => `--set ${setting}：计划中没有 ${path}`,
    placeholder: (placeholder) => `${placeholder} 是占位符，Faultline 不会替换变量`,
    fillIn: 'envsubst < FILE | faultline run -，或 --set PATH=VALUE',
  },
}
