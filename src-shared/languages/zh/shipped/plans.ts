/** Chinese for the texts of the plans, comparisons and systems that ship, by their English form in `resources`. */
export const plans: Readonly<Record<string, string>> = {
  'Key-value store': '键值存储',
  'Web service': 'Web 服务',
  'A service whose users send requests all the time.': '一个服务，用户一直在发请求。',
  'A key-value store whose clients read and write all the time.': '一个键值存储，客户端一直在读写。',
  "Faultline's nodes and etcd": 'Faultline 自带节点与 etcd',
  'Figure 16 of the Raft paper, narrow ranges': 'Raft 论文图 16（窄范围）',
  'Figure 16 of the Raft paper': 'Raft 论文图 16',
  'Which read timeout, and how many retries?': '读超时设多少，重试几次？',
  'Clients get through a frozen leader and a slow network with few failures, and never wait long.':
    'leader 被挂起或网络变慢时，客户端很少失败，也不会等太久。',
  'How slow may the network of etcd get?': 'etcd 能承受多慢的网络？',
  'While its members are far apart, etcd answers 99 % of the requests within 250 ms.':
    '成员之间延迟很大时，etcd 仍能在 250 ms 内响应 99% 的请求。',
  'How long should the shop wait for payments?': '商店应该等 payments 多久？',
  "Orders succeed while payments is slow, and other requests don't suffer while it is frozen.":
    'payments 变慢时订单仍然成功；它冻结时，其他请求不受影响。',
  'Which election timeout?': '选举超时该设多少？',
  'How soon should Sentinel replace a primary?': 'Sentinel 多久该换主？',
  'Timers that follow the network': '跟随网络调整的定时器',
  "Election timeouts grow with the latency of the leader's links, so no election is triggered.":
    '选举超时会随 leader 链路的延迟增大，因此不会触发选举。',
  'Leader crash on real etcd': '真实 etcd 上的 leader 崩溃',
  'Writes come back within 2 s of a leader crash, and nothing acknowledged is lost.':
    'leader 崩溃后 2 秒内恢复写入，已确认的数据一条不丢。',
  'Leader crash, gate': 'leader 崩溃（门禁）',
  'Writes come back within 1 s of a leader crash, and nothing acknowledged is lost.':
    'leader 崩溃后 1 秒内恢复写入，已确认的数据一条不丢。',
  'Leader crash under load': '负载下的 leader 崩溃',
  'Leader isolated (drop)': '隔离 leader（丢包）',
  'An isolated leader whose packets are dropped is replaced within 2 s, and no acknowledged write is lost.':
    'leader 被隔离、包被丢弃时，2 秒内换主，已确认的写入一条不丢。',
  'Leader isolated (refuse)': '隔离 leader（拒绝连接）',
  'An isolated leader whose connections are refused is replaced within 2 s, and no acknowledged write is lost.':
    'leader 被隔离、连接被拒绝时，2 秒内换主，已确认的写入一条不丢。',
  'Leader isolated (stall)': '隔离 leader（连接挂住）',
  'An isolated leader whose connections stall is replaced within 2 s, and no acknowledged write is lost.':
    'leader 被隔离、连接挂住时，2 秒内换主，已确认的写入一条不丢。',
  'Leader pause under load': '负载下挂起 leader',
  'A leader that is paused for 4 s is replaced within 2 s and does no harm when it resumes.':
    'leader 挂起 4 秒时，2 秒内换主；它恢复运行后也不造成影响。',
  'Leader crash, quick': 'leader 崩溃（快速示例）',
  'Writes come back within 2 s of a leader crash.': 'leader 崩溃后 2 秒内恢复写入。',
  'Replicas follow a peak of fifteen times the usual load': '副本随十五倍的流量高峰扩容',
  'When requests queue, more replicas start in time, and latency stays below 300 ms.':
    '请求开始排队时，新副本能及时启动，延迟保持在 300 ms 以内。',
  'Slow links of the leader': 'leader 链路变慢',
  "40 ms of latency on the leader's links slows requests down but triggers no election.":
    'leader 链路加 40 ms 延迟，请求会变慢，但不触发选举。',
  'Steady, no fault': '稳态，无故障',
  'Without faults, the objective is met, no leader is replaced and no write is lost.':
    '没有故障时，SLO 达标，不换 leader，也不丢写入。',
  'A tour of the faults': '故障巡礼',
  'A cluster in two zones keeps serving while single nodes and links have faults.':
    '跨两个可用区的集群，在单个节点或链路出故障时仍能提供服务。',
  'API behind HAProxy': 'HAProxy 之后的 API',
  Shop: '商店',
  'Shop on Valkey and PostgreSQL': '商店（Valkey + PostgreSQL）',
  'Ticket shop': '票务商店',
  'Example HTTP service': '示例 HTTP 服务',
  'PostgreSQL with Patroni': 'PostgreSQL + Patroni',
  'Valkey with Sentinel': 'Valkey + Sentinel',
  Playground: '自由实验',
  'New plan': '新计划',
  'The cluster answers again within 2 s of a leader crash.': 'leader 崩溃后 2 秒内，集群恢复响应。',
}
