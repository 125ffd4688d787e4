/** What Faultline's own nodes say to people. A node loads only this catalogue, so it imports nothing. */
import type * as en from '../en/node'

export const node: typeof en.node = {
  from: (node, text) => `${node}：${text}`,
  connectionClosed: (sender, why) => `已关闭来自${sender === null ? '未知发送方' : ` ${sender} `}的连接：${why}`,
  tornTail: (bytes) => `日志末尾有 ${bytes} 字节从未落盘，已被截掉`,
  bitFlip: {
    tooShort: '没有翻转任何比特：日志至少要有两个批次',
    flipped: (bit, offset, file) => `已翻转 ${file} 偏移 ${offset} 处字节的第 ${bit} 位`,
    restored: (offset, file) => `已还原 ${file} 偏移 ${offset} 处被翻转的比特`,
  },
  snapshot: {
    sending: (index, to) => `${to} 需要的日志已被压缩，正在向它发送快照，截至日志 ${index}`,
    received: (to, index) => `${to} 已收到快照，截至日志 ${index}`,
    unanswered: (to, ms) => `已停止向 ${to} 发送快照：${ms} ms 内没有响应`,
    stopped: (to, why) => `已停止向 ${to} 发送快照：${why}；本节点校验快照后会重新发送`,
    arrivedDamaged: '数据到达时已损坏',
    chainDamaged: (why) => `快照链已损坏（${why}），下一次将写入全量快照`,
    receivedDamaged: (why) => `收到的快照已损坏，将重新请求：${why}`,
  },
  declined: {
    starting: '节点正在启动',
    stopping: '节点正在停止',
    transferUnknown: (to) => `不确定 ${to} 是否会接任：已通知它，但它没有及时接任`,
    transferGivenUp: (to) => `${to} 没有在一个选举超时内接任`,
    alreadyLeader: (node) => `${node} 已经是 leader`,
    notVoter: (node) => `${node} 不是投票成员`,
    busy: '正在进行另一次 leader 切换或成员变更',
    silent: (node) => `${node} 已有一个选举超时没有响应`,
    noAddress: (node) => `不知道 ${node} 的地址；节点只认识启动配置中的其他节点`,
    wouldLoseQuorum: (answering, needed) =>
      `有响应的投票成员：${answering.join('、') || '无'}；变更需要 ${needed} 个。如仍要执行，请发送 "force": true`,
    notReady: '该 leader 在当前任期内还没有提交过日志，请稍后再试',
    alreadyMember: (node) => `${node} 已经是成员`,
    notMember: (node) => `${node} 不是成员`,
    lastVoter: (node) => `${node} 是最后一个投票成员`,
    adding: (node) => `正在加入 ${node}：请等它追上日志，或用 {"remove": "${node}"} 取消`,
    removing: (node) => `正在移除 ${node}，请在完成后再试`,
    transferring: (node) => `正在把 leader 切换到 ${node}，请在完成后再试`,
    committing: '上一次成员变更还在进行，请在多数派写入后再试',
  },
}
