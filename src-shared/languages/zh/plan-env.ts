/** The variables that a plan gives to services. */
import type * as en from '../en/plan-env'

export const planEnv: typeof en.planEnv = {
  section: '为服务 env 中的变量指定其他值，例如 { web: { PAY_TIMEOUT_MS: 300 } }',
  help: (service, name) => `${service} 的变量 ${name}`,
  onlyServices: 'env 用于设置服务的变量，而这个系统没有服务',
  noService: (name, services) =>
    `“${name}”不是使用 run 的服务${services.length === 0 ? '' : `；计划可以设置 ${services.join('、')} 的变量`}`,
  noVariable: (service, name) => `${service} 的 env 中没有 ${name}。计划只能替换已有的值，请先在描述文件中添加这个变量`,
  fixed: (service, name) => `计划不能修改 ${name}，因为它由 ${service} 的端口或命令决定`,
  notText: (value) => `${value} 不是变量的值`,
  unusable: (most) => `变量的值最多 ${most} 个字符，且不能含有 NUL`,
  newPlaceholder: (name, word) => `计划只能使用描述文件中 ${name} 已有的占位符，其中没有 \${${word}}`,
  losesLink: (name, link, word) =>
    `${name} 含有链路 ${link} 的地址。请在值中保留 \${${word}}，否则这条链路上的故障影响不到这些调用`,
  secret: (name) => `${name} 含有机密，而每次运行都会保存计划。请在描述文件和计划中都用 \${env.NAME} 表示机密`,
  setByPlan: '由计划或 --set 设置',
  notAccepted: (system, variables) => `${system} 的 ${variables.join('、')} 的新值尚未经过确认。`,
  startAgain: '请重新启动计划，查看并确认。在脚本中请加上 --trust。',
}
