/** Why the engine could not read the data of a service, or only a part of it. */
import type * as en from '../en/stores'
import { duration } from './numbers'

export const stores: typeof en.stores = {
  store: {
    notOurs: '该服务不是 Faultline 启动的，因此不读取它的数据',
    otherKind: (product) => `Faultline 无法读取 ${product} 的数据`,
    unknownKind: 'Faultline 未能将该服务识别为 PostgreSQL、MySQL、MongoDB 或 Redis',
    replicas: '它有多个副本，无法确定哪一个拥有全部数据',
    replica: '它是从库，数据可能落后于主库',
    noLeader: '它的节点中没有主节点',
    notRunning: (node) => `${node} 未在运行`,
    late: (ms) => `它在 ${duration(ms)} 内没有响应`,
    failed: (reason) => `读取失败：${reason}`,
    refusedLogin: '它的环境变量和命令中给出的账号都被拒绝登录',
    oldMongodb: (version) => `Faultline 只能读取 MongoDB ${version} 及更高版本的数据，该服务器的版本更旧`,
    manyDatabases: (most) => `它的数据库超过 ${most.toLocaleString('zh')} 个`,
    manyTables: (most) => `它的表超过 ${most.toLocaleString('zh')} 张`,
    manyKeys: (most) => `它的键超过 ${most.toLocaleString('zh')} 个`,
    manyWrites: (most) => `它在两次读取之间提交的写入超过 ${most.toLocaleString('zh')} 条`,
    gap: 'Faultline 与它的连接中断过，没有看到它在这段时间提交的内容',
    closed: '运行已结束',
  },
  table: {
    newest: '表很大，因此只比较最新的行',
    counted: '表很大，因此只统计行数',
    tooLarge: '表太大，无法统计行数，也没有自增主键',
    locked: '它被另一个会话锁住了',
    forbidden: 'Faultline 使用的账号无权读取它的全部行',
    otherDatabases: 'root 密码未知或被拒绝，Faultline 使用的账号只能看到自己的数据库',
    truncated: '它被 TRUNCATE 清空了，无法得知删除了哪些行',
    restructured: '它被删除或改名了，或者它的分区发生了变化',
    hugeTransaction: '一次写入的数据太多，因此只统计变更的行数',
    noOldValues: '服务器没有记录它的旧值，因此只统计变更的行数',
    cascade: '外键可能级联删除或修改了它的行，而 binlog 不记录这些变更',
    statement: 'binlog 只记录了 DROP TABLE 之类的语句，没有记录受影响的行',
    remote: '它的行在另一台服务器上',
  },
  sqlite: {
    elsewhere: '它的 SQLite 数据库不在 Faultline 提供的 ${dir} 目录中，因此不读取',
    tooLarge: (megabytes) => `它的 SQLite 数据库超过 ${megabytes} MB`,
    busy: '每次复制时，它的 SQLite 数据库都正在被写入',
    noQueries: '语句只能在 PostgreSQL、MySQL、MongoDB 和 Redis 中执行。其他数据请用请求或命令检查',
  },
  disclosed: (store) => `在数据库 ${store} 中执行`,
  query: {
    noStore: (name) => `${name} 不是该系统的数据库`,
    failed: (reason) => `语句执行失败：${reason}`,
    notSelect: '检查中的语句必须以 SELECT、WITH 或 SHOW 开头',
    writes: (command) => `${command} 不是 Redis 的只读命令`,
    notMongodb:
      'MongoDB 查询的形式是 db.orders.find({ … })，可以使用 find、findOne、countDocuments、distinct 或 aggregate，其中只能有字面量',
    onlyValues: '占位符只能代表值，不能用作名称，也不能写在 /pattern/ 中',
    notOfType: (type) => `语句执行失败：${type}(…) 无法转换传入的值`,
    noOptions: (method) => `检查不能向 ${method} 传递选项`,
    refusedOperator: (operator) => `检查不能使用 ${operator}，因为它会写入数据或执行 JavaScript`,
    severalDatabases: (collection, one) =>
      `多个数据库都有集合 ${collection}。请指定其中一个，例如 db.getSiblingDB("${one}").${collection}`,
  },
  command: {
    late: (ms) => `命令在 ${duration(ms)} 内没有结束`,
    killed: (signal) => `命令被 ${signal} 终止`,
    failed: (reason) => `命令无法启动：${reason}`,
    inScript: (name) => `\${${name}} 的值含有会被 shell 解释的字符。请把它作为参数传入：sh -c '… "$0"' \${${name}}`,
  },
}
