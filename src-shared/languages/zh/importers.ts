/** Requests that are drafted from OpenAPI files and Postman collections. */
import type * as en from '../en/importers'
import { grammar } from './grammar'

const some = (names: string[], more: number): string => grammar.and(more > 0 ? [...names, `另外 ${more} 个`] : names)

export const importers: typeof en.importers = {
  problems: {
    notJson: (file, reason) => `${file} 不是有效的 JSON：${reason}`,
    openApiVersion: (file, version) =>
      `${file} 的 OpenAPI 版本是 ${version}。Faultline 支持 Swagger 2.0 和 OpenAPI 3。`,
    notSwagger: (file, reason) => `${file} 不是有效的 Swagger 2.0 文件：${reason}`,
    oldCollection: (file) => `${file} 是第 1 版格式的 Postman 集合。请重新导出为 Collection v2.1。`,
    onlyEnvironment: (file) => `${file} 是 Postman 环境文件。请同时指定它的集合。`,
    tooDeep: (file, levels) => `${file} 中的文件夹嵌套超过 ${levels} 层。`,
    endless: (file) => `${file} 中的变量展开后文本过长。请检查是否有变量互相包含。`,
    noRequests: (file) => `${file} 中没有可以生成草稿的请求。`,
  },
  leftOut: {
    server: (host) => `服务器 ${host} 不在本机，因此没有把它设为负载的目标。`,
    unknownServer: (variables) =>
      `服务器地址取决于 ${grammar.and(variables)}，但没有找到对应的值。路径可能缺少 /api 之类的前缀。请同时添加 Postman 环境文件。`,
    deprecated: (names, more) => `已略去弃用的操作：${some(names, more)}。`,
    disabled: (names, more) => `已略去禁用的项：${some(names, more)}。`,
    upload: (names, more) => `已略去上传文件的请求：${some(names, more)}。`,
    otherBody: (names, more) => `已略去请求体为 XML 或 YAML 且没有示例的请求：${some(names, more)}。`,
    otherMethod: (names, more) => `已略去 Faultline 不支持其方法的请求：${some(names, more)}。`,
    otherHost: (names, more) => `已略去发往其他主机的请求：${some(names, more)}。`,
    unknownHost: (names, more) => `已略去服务器地址中的变量没有值的请求：${some(names, more)}。`,
    unread: (count, limit) => `只读取了文件中的前 ${limit} 个请求，其余 ${count} 个未读取。`,
    references: (names, more) => `以下引用是 URL 或无法读取，因此没有解析：${some(names, more)}。`,
    dynamic: (names, more) => `已用计数器或示例值代替 ${some(names, more)}。`,
    scripts: '脚本只被读取，没有运行。其中的检查只复制了针对状态码的部分。',
  },
  doubts: {
    address: '请填写接收负载的服务的地址，例如 http://localhost:8080，或者把 `at` 换成 `run`。',
    target: '有些请求没有指定本机上的服务器，因此发往这个服务。请检查它们的 `to`。',
    otherAuth: (kind) => `没有复制“${kind}”认证。请手动添加凭据。`,
    guessedField: (field) => `文件没有描述响应。请确认响应中有字段 ${field}。`,
    firstOfList: (name) => `\${${name}} 取自响应中的第一项，因此列表不能为空。`,
    fixedParameter: (name) =>
      `没有找到能提供 {${name}} 的操作，路径中用的是示例值。请填写实际存在的值，或用 \`keep\` 保留一个。`,
    notHeader: (name) => `“${name}”不是有效的请求头或 cookie 名称，已略去。`,
    unknownBody: '文件没有描述请求体。请手动编写。',
    cutBody: 'schema 过大或包含自身，因此请求体缺少一部分。',
    sampleSecret: (field) => `${field} 的值是生成的。如需真实的值，请写 \${env.NAME}，或用 \`keep\` 保留它。`,
    newAccount: '每次运行都用新账号登录。如果某些请求需要更高的权限，请在这里填写其他凭据。',
    pattern: (field) => `${field} 的值是生成的，可能不符合它的 pattern。`,
    notUnique: (field) => `如果 ${field} 必须唯一，请在 pattern 和长度允许的范围内加上 \${counter}。`,
    sameAccount: '它每次都创建同一个账号，可能只有第一次会成功。请在名称中使用 `${counter}`。',
    graphqlVariables: 'GraphQL 变量不是有效的 JSON，已略去。',
    computed: (variable) => `{{${variable}}} 由脚本计算，而脚本不会运行。请检查这个值。`,
    script: '它的脚本会发送或修改请求，或者无法解析。这部分没有复制。',
  },
}
