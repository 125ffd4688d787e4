/** What is wrong with a command line. */
import type * as en from '../en/usage'

export const usage: typeof en.usage = {
  usage: (lines) => `用法：${lines.join('\n      ')}`,
  unknownVerb: (verb) => `没有“${verb}”这个子命令。`,
  verbsAreListed: '用 `faultline --help` 查看全部子命令。',
  unknownAction: (action) => `没有“${action}”这个操作。`,
  unknownOption: (option, near) => `未知选项 ${option}。${near === null ? '' : `是否想输入 --${near}？`}`,
  unknownValue: (option, value) => `${option} 不支持“${value}”。`,
  invalidValue: (option, value) => `“${value}”不是 ${option} 的有效值。`,
  notInteger: (option, value, least, most) => `${option} ${value} 不是 ${least} 到 ${most} 之间的整数。`,
  didYouMean: (word) => `是否想输入“${word}”？`,
  validValues: (values) => `可选值：${values.join('、')}。`,
  missingArgument: '缺少参数。',
  unexpectedArgument: (word) => `多余的参数“${word}”。`,
  missingOption: (name) => `缺少 --${name}。`,
  needsValue: (option) => `${option} 需要一个值。`,
  takesNoValue: (option) => `${option} 不接受值。`,
  needsOption: (name, other) => `--${name} 必须和 --${other} 一起使用。`,
  notForAction: (command, name) => `“${command}”没有 --${name} 选项。`,
}
