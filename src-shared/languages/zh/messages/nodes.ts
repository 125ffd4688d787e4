/** Chinese for the English answers of a node to changes of its leader or members. */
import { messagesOf } from '../../typed'

export const nodes = messagesOf({
  "/admin requires the run's token: send Authorization: Bearer <token>":
    '/admin 需要本次运行的令牌：请发送 Authorization: Bearer <token>',
  'unknown path {1}; the actions are {2}': '未知路径 {1}；可用操作：{2}',
  'the body may have at most {1} bytes': '请求体最多 {1} 字节',
  'the body is not a JSON object': '请求体不是 JSON 对象',
  'the node is {1}': '节点状态：{1}',
  'the body of a transfer must be {"to": id}': '切换 leader 的请求体应为 {"to": id}',
  'it is unknown whether {1} takes over: it was told to, and has not done so in time':
    '不确定 {1} 会不会接任：已通知它，但它没有及时接任',
  '{1} did not take over within an election timeout': '{1} 没有在一个选举超时内接任',
  '{1} is already the leader': '{1} 已经是 leader',
  'another transfer or a membership change is in progress': '正在进行另一次 leader 切换或成员变更',
  '{1} has not answered for an election timeout': '{1} 已有一个选举超时没有响应',
  'a snapshot takes no parameters': '打快照不需要参数',
  '{1} has no known address; a node knows only the peers of its start configuration':
    '不知道 {1} 的地址；节点只认识启动配置中的其他节点',
  'only these voters answer: {1}; the change needs {2}. Send "force": true to make it anyway':
    '只有这些投票成员有响应：{1}；而变更需要 {2} 个。确实要做，请发送 "force": true',
  'this leader has not committed an entry in its term yet; try again':
    '该 leader 在当前任期内还没有提交过日志，请稍后再试',
  '{1} is already a member': '{1} 已经是成员',
  '{1} is the last voter': '{1} 是最后一个投票成员',
  'the addition of {1} is in progress: wait until it has caught up, or cancel the addition with {"remove": "{2}"}':
    '正在加入 {1}：请等它追上日志，或用 {"remove": "{2}"} 取消',
  'the removal of {1} is in progress: try again when it has finished': '正在移除 {1}，请在完成后再试',
  'a transfer of leadership to {1} is in progress: try again when it has finished':
    '正在把 leader 切换到 {1}，请在完成后再试',
  'the previous change of members is still in progress: try again when a majority of the voters has stored it':
    '上一次成员变更还在进行，请在多数派存储后再试',
  'not the leader': '不是 leader',
})
