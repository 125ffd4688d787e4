/** Chinese for the texts of the scenarios that ship, by their English form in `resources`. */
export const scenarios: Readonly<Record<string, string>> = {
  'recurring (etcd FAQ)': '反复出现（etcd FAQ）',
  'recurring (cluster linking and in-sync replicas)': '反复出现（跨集群复制与同步副本）',
  '2011 to 2021 (Bronson et al., HotOS 2021)': '2011 至 2021 年（Bronson 等，HotOS 2021）',
  'Half-failed switch': '半坏的交换机',
  'A node that cannot hear the leader does not disturb the cluster.': '听不到 leader 的节点，不会打断集群。',
  'Cloudflare: a switch failed partially. One of three etcd nodes lost its connection to the leader, while the third node still reached both. The cluster had no stable leader, and the control plane was impaired for 6 h 33 min.':
    'Cloudflare：一台交换机部分失效。三个 etcd 节点中，有一个连不上 leader，第三个节点却两边都连得上。集群选不出稳定的 leader，控制面受影响 6 小时 33 分。',
  'Here the connection is cut completely for 12 s. The real switch lost only some of the traffic.':
    '这里把连接彻底断开 12 秒。当时的交换机只丢了一部分流量。',
  'The term rises with every election timeout. The same node always starts the election: the one that reaches only part of the cluster.':
    '每过一个选举超时，任期就上升一次。发起选举的总是同一个节点：只连得到部分集群的那个。',
  'All nodes are up and all disks are fast. Only one pair of links carries no traffic.':
    '节点都在，磁盘都快，只有一对链路没有流量。',
  'Remove the node that keeps campaigning from the cluster, or disconnect it completely.':
    '把不断发起选举的节点移出集群，或者彻底断开它。',
  'Enable preVote and checkQuorum.': '开启 preVote 和 checkQuorum。',
  'preVote and checkQuorum off': '关闭 preVote 和 checkQuorum',
  'preVote and checkQuorum on': '开启 preVote 和 checkQuorum',
  'Leader in the minority': 'leader 落在少数派',
  'Clients of a leader without a majority find the new leader within 3 s.':
    'leader 失去多数派后，客户端在 3 秒内找到新 leader。',
  'GitHub: the link between two coasts failed for 43 s. Both sides accepted writes to the same database, and merging the data took more than 24 h.':
    'GitHub：东西海岸之间的链路中断 43 秒，两边都往同一个数据库写入，合并数据花了 24 小时以上。',
  'Here the link fails for 20 s. GitHub ran MySQL with a failover tool. With Raft the minority acknowledges no writes, so clients wait but no data diverges.':
    '这里链路中断 20 秒。GitHub 用的是 MySQL 加故障切换工具。用 Raft 时，少数派不会确认写入，客户端要等，但数据不会分叉。',
  'Requests to the minority end with an unknown outcome. None is acknowledged.':
    '发给少数派的请求结果未知，没有一个得到确认。',
  'When the link is back, the old leader discards the entries that only the minority has.':
    '链路恢复后，旧 leader 会丢弃只有少数派才有的日志。',
  "Don't move leadership back immediately. Wait until the old leader has caught up.":
    '不要马上把 leader 切回去，等旧 leader 追上日志再说。',
  'Check whether a request with an unknown outcome took effect before you repeat it.':
    '结果未知的请求，先查清有没有生效，再决定是否重发。',
  'checkQuorum off: the old leader keeps its clients waiting': '关闭 checkQuorum：旧 leader 让客户端一直等',
  'checkQuorum on: the old leader steps down': '开启 checkQuorum：旧 leader 主动退位',
  'When syncs of one disk take up to 1.5 s, no more than one request in a hundred is slow.':
    '一块盘的 fsync 慢到 1.5 秒时，变慢的请求不超过百分之一。',
  "etcd: when syncs on the leader's disk are slow, every write waits for them. In the end the leader loses leadership although the network and all processes are healthy. This often causes leader changes in Kubernetes clusters.":
    'etcd：leader 的盘 fsync 慢，所有写入都得等。网络和进程明明都健康，leader 最后还是换了。Kubernetes 集群频繁换 leader，常常就是这个原因。',
  "The delay is injected at the node's file layer and grows from 10 ms to 1.5 s. In etcd a slow disk also delays heartbeats; here it doesn't. A leader whose disk doesn't respond for an election timeout steps down, so this plan uses long timeouts.":
    '延迟在节点的文件层注入，从 10 ms 增加到 1.5 s。在 etcd 中，慢盘还会拖慢心跳，这里不会。盘超过一个选举超时没有响应，leader 就会退位，所以这个计划用了较长的超时。',
  'Sync times grow only on the leader. Round trips stay the same.': '只有 leader 的 fsync 变慢，往返时间不变。',
  'The slowest requests take as long as one or two syncs.': '最慢的请求，耗时相当于一两次 fsync。',
  'When leadership moves, the writes that wait for the slow disk fail. Clients repeat them on the new leader.':
    'leader 切换时，还在等慢盘的写入会失败。客户端会向新 leader 重试。',
  'Move leadership to a node with a fast disk, then repair the slow one.': '先把 leader 切到盘快的节点，再修慢盘。',
  'Give the log its own disk.': '给日志单独一块盘。',
  'the operator does nothing': '运维人员不处理',
  'the operator moves leadership to another node': '运维人员把 leader 切到其他节点',
  'Reads from a deposed leader': '从已退位的 leader 读',
  'A read returns every write that was acknowledged before it.': '读操作能读到此前已确认的所有写入。',
  'Jepsen tests of etcd and Consul: a deposed leader that did not know of its successor answered reads with values that had been overwritten.':
    'Jepsen 对 etcd 和 Consul 的测试：已被取代的 leader 不知道有了新 leader，用早已被覆盖的旧值响应读请求。',
  'In this lab all clients send their requests to the node they take for the leader. To bring them back to the old leader, the new one crashes for a while. By then the old leader has stepped down, but it still answers reads.':
    '这里所有客户端都把请求发给自己认为的 leader。为了把它们引回旧 leader，新 leader 会崩溃一阵。那时旧 leader 已经退位，但仍会响应读请求。',
  'Reads succeed on a node that is cut off from all others.': '与其他节点全部断开的节点，读请求仍然成功。',
  'A read that starts after a write was acknowledged returns the older value.':
    '写入确认之后才开始的读，却返回更早的值。',
  'Use reads that the leader confirms with a majority (ReadIndex), or a lease that expires without one.':
    '使用由 leader 向多数派确认过的读（ReadIndex），或失去多数派就失效的租约读。',
  'each node answers reads from its own data (local)': '每个节点用本地数据响应读（local）',
  'a majority confirms each read (linearizable)': '每次读都经多数派确认（linearizable）',
  'Leader that can send but not receive': 'leader 发得出、收不到',
  'When the leader can send but not receive, writes stop for less than 3 s.':
    'leader 发得出、收不到时，写入中断不到 3 秒。',
  "CockroachDB: in an asymmetric partition, a leader still reaches its followers, but their responses don't arrive. Ranges stay unavailable although a healthy majority exists.":
    'CockroachDB：非对称分区中，leader 仍能发消息给 follower，响应却回不来。明明有健康的多数派，range 却一直不可用。',
  'Here there is one Raft group of three nodes, and the partition lasts 8 s.':
    '这里只有一个三节点的 Raft 组，分区持续 8 秒。',
  'Followers still receive heartbeats, but the commit index stops.': 'follower 仍收得到心跳，但提交位置停住了。',
  'There is no election and no process is down, because no follower has a reason to campaign.':
    '没有选举，也没有进程宕机，因为 follower 没有理由发起选举。',
  'Move leadership to another node, or restart the leader.': '把 leader 切到其他节点，或者重启 leader。',
  'Enable checkQuorum.': '开启 checkQuorum。',
  'checkQuorum off': '关闭 checkQuorum',
  'checkQuorum on': '开启 checkQuorum',
  'Only one node reaches all others': '只有一个节点连得到所有节点',
  'As long as one node reaches all others, the cluster has a leader within 3 s.':
    '只要有一个节点连得到所有节点，集群就能在 3 秒内选出 leader。',
  'OmniPaxos paper: in a quorum-loss partition, the leader keeps a single link, to the only node that reaches all others. Raft with preVote but without checkQuorum stays blocked until the links are back.':
    'OmniPaxos 论文：在失去多数派的分区里，leader 只剩一条链路，通往唯一连得到所有节点的那个。开了 preVote 而没开 checkQuorum 的 Raft，会一直卡到链路恢复。',
  'One follower still hears the leader, but nothing commits.': '有一个 follower 仍听得到 leader，但什么都提交不了。',
  "The other nodes ask for pre-votes all the time. Their terms don't rise, because preVote holds them back.":
    '其他节点不停地做预投票。因为有 preVote，任期不会上升。',
  'Restore another link of the leader, or stop the leader. Only the hub can win the next election.':
    '恢复 leader 的另一条链路，或者停掉 leader。下一次选举只有中心节点能胜出。',
  'Flapping link': '链路闪断',
  'A follower with an unstable link does not disturb the cluster.': 'follower 链路不稳，不会打断集群。',
  'Discord: a node on a stalled host left its cluster and came back. The other nodes all reconnected to it at once, and services behind them ran out of memory.':
    'Discord：一个节点因宿主机卡顿离开集群，随后又回来。其他节点同时重连它，后面的服务内存耗尽。',
  "This plan shows the unstable link, not the mass of reconnections. One follower's links fail and return at intervals close to the election timeout.":
    '这个计划只演示不稳定的链路，不演示大量重连。一个 follower 的链路时断时续，间隔接近选举超时。',
  'There is an election each time the link returns.': '链路每恢复一次，就触发一次选举。',
  'Latency rises and falls at the same interval.': '延迟以同样的间隔起伏。',
  'Keep the link down until it is repaired. A missing node does no harm, but one that comes and goes does.':
    '修好之前，让链路保持断开。少一个节点没关系，时断时续才害事。',
  'Enable preVote.': '开启 preVote。',
  'preVote off': '关闭 preVote',
  'preVote on': '开启 preVote',
  'Retries keep a cluster down': '重试让集群起不来',
  'When responses were late for 8 s, the service recovers as soon as the network does.':
    '响应变慢 8 秒后，网络一恢复，服务也随之恢复。',
  'Metastable failures at several large companies: a short event overloads a service, and clients retry. The retries alone keep the service overloaded for hours after the event, until operators shed load.':
    '多家大公司的亚稳态故障：一次短暂事件让服务过载，客户端开始重试。事件过后，光是重试就能让服务继续过载几个小时，直到运维人员限流。',
  "The bottleneck is the leader's links to its followers. Their bandwidth is limited so that the load needs four fifths of it, which makes the result independent of this machine. The overload is observed for 20 s instead of hours.":
    '瓶颈是 leader 到 follower 的链路。带宽限制到负载恰好占用五分之四，这样结果就不取决于本机性能。过载只观察 20 秒，而不是几个小时。',
  'Goodput stays near zero after late-1 has ended, although every process and link works as it did in the baseline.':
    'late-1 结束后，吞吐仍接近零，尽管进程和链路都已恢复到基线状态。',
  'Attempts per operation rise to four and stay there.': '每次操作的尝试数升到 4，并一直保持。',
  "Shed load until the queue is empty, then let it return slowly. Waiting doesn't help.":
    '限流直到队列排空，再慢慢放量。干等没有用。',
  'Limit retries to a share of all requests, not to a number per request.':
    '按全部请求的比例限制重试，而不是按单个请求的次数。',
  'up to three retries per request': '每个请求最多重试三次',
  'the same retries, limited to one for ten requests': '同样的重试，但限制为每十个请求一次',
  'Replacing a dead voter': '替换宕机的投票成员',
  'Replacing a dead node does not stop writes, even if the new node cannot be reached at first.':
    '替换宕机节点时写入不中断，即使新节点一开始连不上。',
  "The etcd FAQ warns of this, and Monzo had a similar outage: one of three members is dead, and an operator adds a new one that doesn't start. The quorum grows from 2 to 3, but only 2 members respond.":
    'etcd 的 FAQ 专门警告过，Monzo 也出过类似的事故：三个成员宕了一个，运维人员又加了一个起不来的新成员。多数派从 2 个变成 3 个，而有响应的只有 2 个。',
  "Monzo ran Cassandra, where new nodes became responsible for data before they had received it. Here the new voter doesn't respond until the run ends.":
    'Monzo 用的是 Cassandra，新节点还没拿到数据就开始负责数据。这里的新投票成员直到运行结束都没有响应。',
  'The commit index stops at the configuration change, although both remaining nodes are healthy.':
    '提交位置停在成员变更处，尽管剩下的两个节点都健康。',
  "The dead node can't be removed, because the removal needs the missing quorum.":
    '宕机的节点移除不掉，因为移除也需要那个凑不齐的多数派。',
  'Remove the dead member before you add a new one.': '先移除宕机的成员，再加新成员。',
  'Add the new member as a learner, and make it a voter when it has caught up.':
    '新成员先以 learner 身份加入，追上日志后再给投票权。',
  'the new voter is added before the dead one is removed': '先加新成员，后移除宕机的',
  'the dead voter is removed first': '先移除宕机的成员',
  'All followers resynchronize at once': '所有 follower 同时重新同步',
  'Two followers that were down for 3 s have caught up within 6 s, even over slow links.':
    '两个 follower 宕机 3 秒后，即使链路慢，也能在 6 秒内追上。',
  'Twilio: after a short network failure, all replicas of a Redis primary requested a full copy at the same time. The load took the primary down, its restart failed, and account balances were lost.':
    'Twilio：一次短暂的网络故障后，Redis 主节点的所有副本同时请求全量同步。主节点被压垮，重启失败，账户余额丢失。',
  'Here the quorum is lost, not the leader. Two more nodes restart 1 s after the first two are back, as in a rollout that follows a schedule.':
    '这里失去的是多数派，而不是 leader。前两个节点回来 1 秒后，又有两个节点重启，像是按时间表滚动发布。',
  'Nearly all traffic to the restarted followers is snapshots.': '发给重启节点的流量几乎全是快照。',
  'The commit index stops until one of them has caught up. Writes time out, while reads go on.':
    '直到其中一个追上，提交位置才继续前进。写入超时，读请求照常。',
  'Restart one node at a time, and wait until it has caught up.': '节点要一个一个重启，等它追上再动下一个。',
  'Keep enough of the log for the longest planned downtime.': '保留足够的日志，覆盖最长的计划停机时间。',
  'no log entries kept before a snapshot': '快照之前不保留日志',
  '5,000 log entries kept before a snapshot': '快照之前保留 5,000 条日志',
  'Disk full': '磁盘写满',
  'When the disks of two nodes are full, the other nodes continue within 3 s.':
    '两个节点磁盘写满后，其余节点在 3 秒内恢复服务。',
  "etcd: the leader's disk filled up. The leader could not write but kept its role. The cluster was unavailable until an operator removed the node 11 h later.":
    'etcd：leader 的磁盘写满了。它写不进去，却仍占着 leader。集群一直不可用，直到 11 小时后运维人员移除该节点。',
  "The errors are injected at the node's file layer. A Faultline node stops at the first failed write, as etcd does since version 2, so the question is how many nodes remain.":
    '错误在节点的文件层注入。Faultline 节点第一次写失败就会停止，etcd 从 v2 起也是这样，所以问题是还剩几个节点。',
  'Writes to the log fail with ENOSPC. They are not slow.': '写日志返回 ENOSPC，而不是变慢。',
  'The node that reports the error stops. The next one follows when its volume is full.':
    '报错的节点会停止。下一个节点的卷写满后，也会跟着停止。',
  'Free some space, then restart the node. Never delete the log.': '先腾出空间，再重启节点。千万不要删日志。',
  'Place fewer than half of the nodes on volumes that can fill up together.':
    '可能同时写满的卷上，节点数不要超过一半。',
  'three nodes': '三个节点',
  'five nodes': '五个节点',
  'Connection pool too small for rate × latency': '连接池小于“速率 × 延迟”',
  '100 requests per second are answered within a second, although each takes 100 ms.':
    '每秒 100 个请求，即使每个要 100 ms，也都在一秒内得到响应。',
  'AWS Kinesis: after capacity was added, each front-end server needed more threads than its operating system allowed. Caches could not be built, and requests failed although the back end was healthy.':
    'AWS Kinesis：扩容后，每台前端服务器需要的线程数超过了操作系统的上限。缓存建不起来，后端明明健康，请求却失败了。',
  'The limit was on threads there and is on connections here. In both cases it is below rate × latency, and nobody had reached it before.':
    '当时受限的是线程数，这里是连接数。两者都低于“速率 × 延迟”，而此前从没有人碰到过上限。',
  'The number of requests in flight stays at the size of the pool while the servers are idle.':
    '处理中的请求数停在连接池大小，服务器却闲着。',
  "Response times grow as long as the delay lasts. Service times don't.":
    '只要延迟还在，响应时间就一直涨，而服务时间不变。',
  'Size the pool for the request rate × the longest latency that clients must tolerate.':
    '连接池按“请求速率 × 客户端必须容忍的最大延迟”来设。',
  'Shed load before requests spend their whole timeout in the queue.': '请求在排队中耗尽超时时间之前，就该限流。',
  '4 connections': '4 个连接',
  '64 connections': '64 个连接',
  'Two sites behind one congested peering point': '两个机房共用一个拥塞的对接点',
  'A network that is slow but loses nothing causes no elections.': '网络慢但不丢包，就不会触发选举。',
  'PagerDuty: two of three sites shared a peering point without the company knowing it. When it was congested, latency between the sites rose, and no quorum could be kept although all machines were running.':
    'PagerDuty：三个机房中，有两个共用同一个网络对接点，公司自己却不知道。对接点拥塞时，机房间延迟升高；机器全都在运行，却保不住多数派。',
  'The delays of that day were not published. Here every link has 110 ± 100 ms of latency, one way, for 17 s.':
    '当天的延迟数据没有公布。这里每条链路单向延迟 110 ± 100 ms，持续 17 秒。',
  'There are elections although all nodes are healthy and no traffic is lost.':
    '节点都健康、流量也不丢，却在不断选举。',
  'Round trips grow on all links at once and vary widely.': '所有链路的往返时间同时变长，而且忽长忽短。',
  'Set the election timeout to ten round trips of the slowest link that the cluster must tolerate.':
    '选举超时设为集群必须容忍的最慢链路的十个往返时间。',
  'Find out what the sites share before it fails.': '出事之前，就要查清各机房共用了什么。',
  'an election timeout of 150 to 180 ms': '选举超时 150～180 ms',
  'an election timeout of 2.2 to 4.4 s': '选举超时 2.2～4.4 s',
  'Replicas in a far zone': '远端可用区的副本',
  'Delays on the way to the far zone do not slow down clients in the near zone.':
    '通往远端可用区的延迟，不会拖慢近端可用区的客户端。',
  'Kafka across data centres: when latency between two centres varies, the remote replicas fall behind. Acknowledged writes wait for them, so producers see growing queues and the latency of the slow link.':
    '跨机房 Kafka：两个机房之间延迟波动时，远端副本会落后。需要确认的写入都得等它们，生产者的队列越积越长，延迟等于那条慢链路。',
  'Raft has no in-sync replicas. Four voters, of which three must agree, have the same effect here.':
    'Raft 没有 ISR。这里用四个投票成员、需要三个同意，效果相同。',
  'Commit latency equals the round trip to the far zone, and requests in flight accumulate.':
    '提交延迟等于到远端可用区的往返时间，处理中的请求不断堆积。',
  'Links inside the near zone are as fast as before.': '近端可用区内部的链路和之前一样快。',
  'Replicate asynchronously to the far zone: learners receive the log, and no write waits for them.':
    '异步复制到远端可用区：learner 只接收日志，写入不用等它们。',
  'Serve reads from the far replicas where stale values are acceptable.': '能接受旧数据的读，可以放到远端副本。',
  'the far replicas vote': '远端副本参与投票',
  'the far replicas are learners': '远端副本是 learner',
  'All voters are lost at once': '同时失去所有投票成员',
  'Losing the zone with all voters costs at most half a second of acknowledged writes, and an operator can restore service.':
    '失去所有投票成员所在的可用区，最多丢掉半秒已确认的写入，运维人员也能恢复服务。',
  'A fire destroyed one OVHcloud data centre in Strasbourg and part of another. Data with all its replicas there was lost. Where an asynchronous copy existed elsewhere, only the most recent writes were lost.':
    '大火烧毁了 OVHcloud 在斯特拉斯堡的一座数据中心和另一座的一部分。副本全在那里的数据都丢了；别处有异步副本的，只丢了最近的写入。',
  'The zone is three processes that are killed and never restarted. The copy is three learners 20 ms away. A partition of a few seconds stands for a copy that fell behind unnoticed.':
    '这里的“可用区”是三个被杀掉且不再重启的进程，副本是 20 ms 之外的三个 learner。几秒钟的网络分区，代表副本在没人注意时已经落后。',
  'No voter is left. Requests get no answer until the operator intervenes.':
    '一个投票成员都没剩下。运维人员介入之前，请求得不到响应。',
  'The cluster continues from the last entry that the survivors have. Writes acknowledged after it are counted as lost.':
    '集群从幸存者的最后一条日志继续。此后已确认的写入计为丢失。',
  'The history is no longer linearizable, because values that clients had read are gone.':
    '操作历史不再线性一致，因为客户端读到过的值不见了。',
  'Alert on the lag of learners as you would on a failed node. It is the amount of data that a lost zone costs.':
    'learner 落后要和节点宕机一样告警：落后多少，失去一个可用区时就丢多少数据。',
  'Force a new membership only when the voters are lost for good. Use the same list on all survivors, and make sure the old voters never return.':
    '只有投票成员确实回不来了，才强制设定新成员。所有幸存者用同一份名单，并确保旧的投票成员永远不再上线。',
  'Place a voter in a third zone. Then losing one zone costs no data and needs no operator.':
    '在第三个可用区放一个投票成员。这样失去一个可用区不丢数据，也不用人工介入。',
  'the learners were still cut off when the voters were lost': '失去投票成员时，learner 仍处于断开状态',
  'the learners had caught up': 'learner 已追上日志',
  'A member returns and takes the leader down': '成员回归，leader 被顶下来',
  'A member that was cut off comes back without an interruption.': '断开过的成员回来时，服务不中断。',
  'A reliability test of etcd 3.4 switched the network card of one of three members off and on again. The other two had worked all the time, but after the return the cluster had no leader for a minute.':
    'etcd 3.4 的一次可靠性测试，把三个成员之一的网卡关掉再打开。期间另外两个一直正常，但它回来之后，集群有一分钟没有 leader。',
  'The election timeout was 15 s in the incident, and is 1 s here, so the cluster recovers sooner.':
    '当时的选举超时是 15 秒，这里是 1 秒，所以恢复得更快。',
  'The term of the isolated member rises again and again.': '被隔离成员的任期不断上升。',
  'The leader steps down when the link heals, not when it is cut.': 'leader 退位发生在链路恢复时，而不是断开时。',
  'Use --pre-vote. It is off by default in etcd 3.4, and on by default since 3.5.':
    '使用 --pre-vote。etcd 3.4 默认关闭，3.5 起默认开启。',
  'An election timeout for one site, used between two coasts': '单机房的选举超时，用在东西海岸之间',
  'A cluster works between sites that are 100 ms apart.': '机房之间往返 100 ms 时，集群仍能工作。',
  'An etcd cluster between AWS regions on both coasts of the USA lost its leader all the time. Its timeouts were the defaults of that version, made for a single site. With longer ones, it worked.':
    '一个横跨美国东西海岸 AWS 区域的 etcd 集群不停地丢 leader。它用的是该版本的默认超时，只适合单机房。调大之后就正常了。',
  'The distance begins during the run, so that the cluster can start. A steady delay alone leaves the heartbeats regular, so messages are also held up for 400 ms every 4 s, as when TCP sends a packet again. The defaults of etcd have been 100 ms and 1 s since then.':
    '为了让集群先启动，距离是在运行途中加上的。稳定的延迟不会打乱心跳，所以消息每 4 秒还会被卡住 400 ms，就像 TCP 重传数据包时那样。此后 etcd 的默认值一直是 100 ms 和 1 s。',
  'Elections begin although every member is healthy and no message is lost.': '成员都健康、消息也不丢，却开始选举。',
  'The round trips on all links are longer than the election timeout.': '所有链路的往返时间都大于选举超时。',
  'Set the heartbeat interval to the round trip between the members, and the election timeout to at least ten times that.':
    '心跳间隔设为成员之间的往返时间，选举超时至少设为它的十倍。',
  'A full database refuses all writes': '数据库写满，拒绝一切写入',
  'A burst of large values slows etcd down at most while it lasts.': '突发的大值写入，最多只在当时拖慢 etcd。',
  'A Pachyderm cluster had been idle for two days when every command that writes began to fail with "mvcc: database space exceeded". Reads still worked.':
    '一个 Pachyderm 集群闲置两天后，所有写命令都开始报“mvcc: database space exceeded”，读仍然正常。',
  'The quota is 6 MiB instead of 2 GB, so that it fills within seconds. Real clusters compact every few minutes or hours, not every second.':
    '配额是 6 MiB 而不是 2 GB，几秒钟就能写满。真实集群每隔几分钟或几小时压缩一次，而不是每秒。',
  'All writes fail at once, and go on failing when the burst is over.': '所有写入同时失败，突发过去后仍然失败。',
  'Reads succeed, and the leader stays the same.': '读仍然成功，leader 也没有变。',
  'Compact old revisions regularly, e.g. with --auto-compaction-retention, and watch etcd_mvcc_db_total_size_in_bytes.':
    '定期压缩旧版本，例如用 --auto-compaction-retention，并监控 etcd_mvcc_db_total_size_in_bytes。',
  'To end the alarm: etcdctl compact, etcdctl defrag on every member, then etcdctl alarm disarm.':
    '解除告警：先 etcdctl compact，再在每个成员上 etcdctl defrag，最后 etcdctl alarm disarm。',
  'old revisions are kept': '保留旧版本',
  'old revisions are compacted': '压缩旧版本',
  'A cluster of one grows, and stops': '单节点集群扩容，结果停摆',
  'A cluster serves while a member is added.': '添加成员期间，集群照常服务。',
  "TiKV's placement driver embeds etcd and adds a joining member as a voter before its process exists. When a cluster grew from one replica to three, it lost its quorum for writes until the second member had started.":
    'TiKV 的 PD 内嵌 etcd，会在进程还不存在时就把新成员加为投票成员。集群从一个副本扩到三个时失去了多数派，直到第二个成员启动才能写入。',
  'The new member started after some seconds in the incident. Here it never does.':
    '当时新成员过了几秒才启动，这里它始终不启动。',
  'Writes stop at the moment of the change, although the only running member is healthy.':
    '变更的那一刻写入就停了，尽管唯一在运行的成员是健康的。',
  'Add a member as a learner, start it, and promote it when it has caught up.':
    '先以 learner 身份加入，启动它，等它追上后再提升。',
  'added as a voter': '加为投票成员',
  'added as a learner': '加为 learner',
  'A primary without replicas keeps on writing': '没有副本的主节点还在接受写入',
  'A primary that is cut off loses at most the writes of four seconds.': '主节点断网时，最多丢失四秒的写入。',
  'Jepsen cut the primary of a Redis cluster off from most of its replicas. Sentinel promoted another node, and the old primary went on acknowledging writes. When the network was back, 56 % of all acknowledged writes were gone.':
    'Jepsen 把 Redis 集群的主节点与大多数副本断开。Sentinel 提升了另一个节点，旧主却仍在确认写入。网络恢复后，56% 的已确认写入不见了。',
  'Three nodes instead of five, and a cut of ten seconds. It runs on Valkey, or on Redis where Valkey is not installed.':
    '这里是三个节点而不是五个，断开十秒。使用 Valkey；没有安装 Valkey 时用 Redis。',
  'The load continues almost without errors, although its writes are lost.': '负载几乎没有报错，写入却在丢失。',
  'Sentinel makes the old primary a replica some seconds after the cut, and it then discards its own writes.':
    '断开几秒后，Sentinel 把旧主改为副本，旧主随即丢弃自己的写入。',
  'Set min-replicas-to-write to at least 1, and min-replicas-max-lag to the seconds of writes that you can afford to lose.':
    'min-replicas-to-write 至少设为 1，min-replicas-max-lag 设为你能接受丢失的秒数。',
  "Don't keep data in Sentinel clusters that must not be lost: replication stays asynchronous.":
    '不能丢的数据不要放在 Sentinel 集群里：复制始终是异步的。',
  'A power cut takes the last second of writes': '断电带走了最后一秒的写入',
  'No acknowledged write is lost when all nodes lose power.': '所有节点断电时，已确认的写入不会丢失。',
  'With its default setting, Valkey acknowledges a write at once, and syncs its append-only file once a second. If all nodes lose power together, the writes since the last sync are gone, although every replica had them.':
    '默认设置下，Valkey 立即确认写入，每秒才同步一次 AOF 文件。如果所有节点同时断电，上次同步之后的写入就会丢失，即使每个副本都收到过它们。',
  'The source describes a setting, not an outage. The power cut is simulated, and needs ext4.':
    '出处描述的是一项设置，而不是一次事故。断电是模拟的，需要 ext4。',
  'The details of each fault show how many unsynced bytes were dropped.': '每个故障的详情显示丢弃了多少未同步的字节。',
  'With the fault crash in place of power-cut, the same plan loses nothing: the operating system still has the data.':
    '把 power-cut 换成 crash，同一个计划不会丢数据：数据仍在操作系统里。',
  'Set appendfsync to always if no second of writes may be lost, and measure what it costs in latency.':
    '如果一秒的写入都不能丢，就把 appendfsync 设为 always，并测量它带来的延迟。',
  "Put replicas where they don't share a power supply.": '不要让各副本共用同一路电源。',
  'Three replicas, and none on the disk': '三个副本，却没有一个落盘',
  'No acknowledged message is lost when all servers lose power.': '所有服务器断电时，已确认的消息不会丢失。',
  'Jepsen simulated power failures in a NATS JetStream cluster, which lost acknowledged messages. By default, its servers acknowledge at once, and sync their files only every two minutes.':
    'Jepsen 在 NATS JetStream 集群中模拟断电，集群丢失了已确认的消息。默认设置下，服务器立即确认，每两分钟才同步一次文件。',
  'It was a test, not an outage. Here all three servers lose power once. This needs ext4, and NATS 2.10 or later.':
    '那是一次测试，而不是事故。这里三台服务器同时断电一次。需要 ext4，以及 NATS 2.10 或更高版本。',
  'The cluster comes back and takes writes again. Only the check for lost writes shows that messages are missing.':
    '集群恢复后照常接受写入。只有丢失写入的检查才能发现少了消息。',
  'Set sync_interval to always if acknowledged messages must survive a power cut, and measure what it costs in throughput.':
    '如果已确认的消息必须经得起断电，就把 sync_interval 设为 always，并测量它对吞吐量的影响。',
  'A load balancer that keeps using a dead replica': '负载均衡仍在用宕机的副本',
  'When a replica dies, requests fail for three seconds at most.': '一个副本宕机时，请求最多失败三秒。',
  'One of two servers behind HAProxy stopped. For two to three seconds, HAProxy still sent it requests, and clients got errors 503 and 404. The number of errors depended on the interval of the health checks.':
    'HAProxy 后面的两台服务器停了一台。有两三秒，HAProxy 仍把请求发给它，客户端收到 503 和 404。错误数量取决于健康检查的间隔。',
  "Three replicas instead of two, and HAProxy's default checks instead of slightly faster ones. Each link has a proxy, which accepts connections for a dead replica and then closes them. HAProxy doesn't retry such requests by default.":
    '这里是三个副本而不是两个，健康检查用 HAProxy 的默认值，而不是稍快的设置。每条链路都有代理，会先替宕机的副本接受连接，再关闭。HAProxy 默认不重试这类请求。',
  'A third of the requests fails until HAProxy has noticed three failed checks.':
    '三分之一的请求失败，直到 HAProxy 连续三次检查失败。',
  'The other replicas have nothing to do with the errors: their latency stays as it was.':
    '错误与其他副本无关：它们的延迟没有变化。',
  'Check more often: `inter 500ms fall 2` finds a dead server within a second. Each server then gets two more requests a second.':
    '检查得勤一些：`inter 500ms fall 2` 一秒内就能发现宕机的服务器，代价是每台每秒多两个请求。',
  'Let HAProxy repeat requests that may be repeated, with `retry-on` and `option redispatch`.':
    '让 HAProxy 重发可以重发的请求：`retry-on` 加 `option redispatch`。',
  "HAProxy's defaults: a check every 2 s, three have to fail": 'HAProxy 默认值：每 2 秒检查一次，失败三次才摘除',
  'a check every 500 ms, two have to fail': '每 500 ms 检查一次，失败两次就摘除',
  'The new primary lacks the newest writes': '新主缺少最新的写入',
  "No acknowledged write is lost when PostgreSQL's primary is cut off from its replicas.":
    'PostgreSQL 主节点与副本断开时，已确认的写入一条不丢。',
  'GitHub: two data centers lost their connection for 43 s. Each MySQL cluster got a new primary in the other data center, which lacked the last writes of the old one. Service was degraded for more than 24 hours, and the writes had to be reconciled by hand.':
    'GitHub：两个数据中心断开 43 秒。每个 MySQL 集群都在对面选了新主，而新主缺少旧主最后的写入。服务降级超过 24 小时，写入只能人工对账。',
  'PostgreSQL with Patroni instead of MySQL with Orchestrator, and a cut of 36 s. Patroni discards the writes that only the old primary has.':
    '这里是 PostgreSQL 加 Patroni，而不是 MySQL 加 Orchestrator，断开 36 秒。只有旧主才有的写入会被 Patroni 丢弃。',
  'Clients stay with the old primary, and it acknowledges their writes for some seconds after the cut.':
    '客户端留在旧主上，断开后的几秒内，旧主仍在确认它们的写入。',
  'The new primary is promoted when the lock of the old one has expired (ttl).':
    '旧主的锁过期（ttl）后，新主才被提升。',
  'Set synchronous_mode, if losing acknowledged writes costs more than waiting for a replica.':
    '如果丢掉已确认的写入比等副本更亏，就设 synchronous_mode。',
  'Without it, loop_wait + retry_timeout limits the seconds of writes that can be lost.':
    '不设的话，可能丢失的写入时长上限是 loop_wait + retry_timeout。',
  'asynchronous replication': '异步复制',
  'synchronous replication': '同步复制',
  'A stream with a single replica': '只有一个副本的流',
  'A stream takes writes again within 12 s of the crash of its server, and loses none.':
    '服务器崩溃后 12 秒内，流恢复写入，并且一条不丢。',
  'Kyma deleted the Kubernetes node with the leader of a NATS JetStream stream. The stream had one replica, so no event was accepted until the server ran on another node.':
    'Kyma 删掉了 NATS JetStream 流的 leader 所在的 Kubernetes 节点。这个流只有一个副本，所以直到服务器在别的节点上跑起来，才能接收事件。',
  'It was a test of theirs, not an outage. The server is down for 20 s here.':
    '那是他们做的测试，不是事故。这里服务器宕机 20 秒。',
  'With one replica, all three servers answer, but writes fail until the one with the stream is back.':
    '只有一个副本时，三台服务器都有响应，但写入一直失败，直到有这个流的那台回来。',
  'With three, writes fail for four to nine seconds: NATS has no setting for its election timeout.':
    '有三个副本时，写入失败四到九秒：NATS 没有选举超时的设置。',
  'Create streams with three replicas. `nats stream info` shows how many there are.':
    '创建流时设三个副本。用 `nats stream info` 查看副本数。',
  'Let publishers repeat a message that was not acknowledged.': '没有得到确认的消息，让发布端重发。',
  '1 replica': '1 个副本',
  '3 replicas': '3 个副本',
  'The lock of a dead primary': '宕机主节点留下的锁',
  "Writes succeed again within 28 s of the death of PostgreSQL's primary.": 'PostgreSQL 主节点宕机后 28 秒内恢复写入。',
  "A team measured that writes to its PostgreSQL cluster fail for 20 s whenever the primary dies, and asked how to shorten this. Patroni's replicas wait until the primary's lock has expired.":
    '一个团队测到：PostgreSQL 主节点一宕机，写入就失败 20 秒，于是问怎样缩短。Patroni 的副本要等主节点的锁过期。',
  'All requests fail until the lock expires, although both replicas are healthy.':
    '锁过期之前所有请求都失败，尽管两个副本都健康。',
  'The replicas need only about a second for the promotion itself.': '副本提升本身只要一秒左右。',
  'Set ttl to 20 s, and loop_wait and retry_timeout so that loop_wait + 2 × retry_timeout ≤ ttl.':
    'ttl 设为 20 s，并让 loop_wait + 2 × retry_timeout ≤ ttl。',
  "Don't go further: with a short retry_timeout, a slow etcd demotes a healthy primary.":
    '不要再往下调：retry_timeout 太短，etcd 一慢就会让健康的主节点降级。',
  'Recovery by type of fault': '各类故障的恢复时间',
  'Service recovers within 6 s of each fault.': '每个故障之后，服务在 6 秒内恢复。',
  'Connection pool of PostgreSQL runs out': 'PostgreSQL 连接池耗尽',
  'Service recovers within 6 s of the moment when the pool runs out.': '连接池耗尽后，服务在 6 秒内恢复。',
  'Recovery of an application on Valkey': 'Valkey 之上应用的恢复时间',
  'Service recovers within 12 s of each fault.': '每个故障之后，服务在 12 秒内恢复。',
  'A slow dependency takes every worker': '一个慢依赖占满了所有工作线程',
  'While payments is slow, customers can still look at their orders.': 'payments 变慢时，顾客仍然能查看自己的订单。',
  "Netflix describes how one slow dependency can block all request threads of its API within seconds. Requests that don't need this dependency then fail too.":
    'Netflix 描述了一个慢依赖如何在几秒内阻塞其 API 的全部请求线程。不需要这个依赖的请求也随之失败。',
  'The source describes a kind of outage, not a single one. Here orders has 20 workers, and the answers of payments take 6 s.':
    '出处描述的是一类故障，而不是某一次事故。这里 orders 有 20 个工作线程，payments 的响应需要 6 秒。',
  'Without a timeout, view fails too, although it never calls payments.':
    '没有超时的时候，view 也会失败，尽管它从不调用 payments。',
  'With a timeout, only order fails.': '有了超时，只有 order 失败。',
  'Give every call a timeout. Rate times timeout is the number of workers that a silent dependency takes.':
    '给每个调用设置超时。速率乘以超时，就是一个无响应的依赖会占用的工作线程数。',
  'no timeout': '没有超时',
  'a timeout of 500 ms': '500 毫秒的超时',
  'Retries on three levels multiply the load': '三层重试使负载成倍增加',
  'While payments answers with errors, it gets at most four calls for each order.':
    'payments 返回错误时，每个订单最多给它带来四次调用。',
  "Google's SRE book warns that retries multiply across levels. If browser, frontend and backend each try four times, a failing database gets 64 calls for one action of a user.":
    'Google 的 SRE 一书警告说，各层的重试次数会相乘。如果浏览器、前端和后端各尝试四次，用户的一次操作就会给故障中的数据库带来 64 次调用。',
  'The source describes a kind of outage, not a single one. Here each of three levels tries three times.':
    '出处描述的是一类故障，而不是某一次事故。这里三层各尝试三次。',
  'The calls for each order triple from link to link.': '每往下一条链路，每个订单的调用次数就变为三倍。',
  'No retry helps while payments fails. Users only wait longer for the error.':
    'payments 故障期间重试毫无帮助，用户只是更晚才看到错误。',
  'Retry on one level only, next to the dependency that fails.': '只在一层重试，即紧邻故障依赖的那一层。',
  'client, gateway and orders retry': '客户端、gateway 和 orders 都重试',
  'only orders retries': '只有 orders 重试',
  'A breaker spares users the wait': '熔断器让用户不必等待',
  'While payments hangs, most orders are refused at once, and payments gets few calls.':
    'payments 卡住时，大多数订单被立即拒绝，payments 只收到少量调用。',
  'Netflix put circuit breakers around the dependencies of its API. With timeouts alone, each request still waits for a dependency that is known to fail, and adds to its load.':
    'Netflix 为其 API 的各个依赖加上了熔断器。只有超时的话，每个请求仍要等待一个已知故障的依赖，并加重它的负载。',
  'The source describes a kind of outage, not a single one. This breaker opens after five failures in a row, and has no fallback.':
    '出处描述的是一类故障，而不是某一次事故。这里的熔断器在连续五次失败后打开，没有降级方案。',
  'Orders fail with both configurations. The breaker changes how long users wait for the error.':
    '两种配置下订单都会失败。熔断器改变的是用户等到错误所需的时间。',
  'The calls to payments almost stop while the breaker is open. It closes up to 2 s after payments is back.':
    '熔断器打开期间，对 payments 的调用几乎停止。payments 恢复后，它最多 2 秒后关闭。',
  'Put a breaker around each dependency, and test that it opens and closes.':
    '给每个依赖加上熔断器，并测试它能打开，也能关闭。',
  'only a timeout of 1 s': '只有 1 秒的超时',
  'a timeout and a breaker': '超时加熔断器',
  'The loss of a cache takes everything down': '缓存丢失拖垮了一切',
  'The shop works without its cache.': '没有缓存，商店也能工作。',
  'Slack: an upgrade replaced cache nodes with empty ones. The misses overloaded a database, whose queries then timed out, so the cache could not fill again. Many users could not connect.':
    'Slack：一次升级把缓存节点换成了空节点。缓存未命中使数据库过载，查询随之超时，缓存因此无法重新填满。许多用户无法连接。',
  'The whole cache dies for 6 s, and the database is a queue inside stock. Slack throttled its clients and changed a query; here equal queries are merged.':
    '整个缓存宕机 6 秒，数据库是 stock 内部的一个队列。Slack 当时限制了客户端并修改了一条查询；这里则合并相同的查询。',
  'Orders fail too, although they never use the cache. They share the database with the reads.':
    '订单也会失败，尽管它们从不使用缓存。它们和读请求共用数据库。',
  'The outage outlasts the fault, until the queue has drained.': '故障结束后中断仍在持续，直到队列排空。',
  'Find out whether the database can take the load without the cache. If not, merge equal queries or shed load.':
    '弄清楚没有缓存时数据库能否承受负载。如果不能，就合并相同的查询或丢弃部分负载。',
  'each miss is a query': '每次未命中都是一条查询',
  'equal misses share one query': '相同的未命中共用一条查询',
  'A health check turns one failure into a total outage': '健康检查把一处故障变成了全面中断',
  "The shop keeps serving while it can't reach its cache.": '连不上缓存时，商店继续提供服务。',
  'Matt Boyle describes a mistake that he has seen in several companies: readiness probes that check dependencies. When one dependency fails, Kubernetes takes all pods out of service.':
    'Matt Boyle 描述了他在多家公司见过的一个错误：就绪探针会检查依赖。一个依赖出故障时，Kubernetes 就把所有 Pod 都摘除。',
  'The gateway checks the health of orders and stock, in place of Kubernetes. The dependency is a cache that the shop can do without.':
    '这里由 gateway 代替 Kubernetes 检查 orders 和 stock 的健康状况。故障的依赖是商店可以不用的缓存。',
  'Requests succeed for about a second after the cut, until the gateway has seen two failed checks.':
    '断开后约一秒内请求仍然成功，直到 gateway 看到两次失败的检查。',
  'Then view fails too, although it needs neither stock nor the cache.':
    '随后 view 也会失败，尽管它既不需要 stock，也不需要缓存。',
  'Let a health check report only on its own process. Watch dependencies with metrics.':
    '让健康检查只反映自己的进程。依赖用指标来监控。',
  'health checks include dependencies': '健康检查包含依赖',
  'health checks cover only the process': '健康检查只针对进程本身',
  'A retry charges the card twice': '重试导致重复扣款',
  'Customers of Akash Console were charged two or three times for one purchase. They repeated a slow charge that had succeeded, and it had no idempotency key.':
    'Akash Console 的客户为一次购买被扣款两到三次。他们重试了一笔缓慢但已成功的扣款，而这笔扣款没有幂等键。',
  'Here a service repeats the charge, not a person: orders tries again after 500 ms without an answer.':
    '这里重试扣款的是服务而不是人：orders 等待 500 ms 没有响应后就会重试。',
  'Orders keep succeeding in both variants. Only the check charged-once shows the second charges.':
    '两个变体中下单都一直成功。只有检查 charged-once 能看出重复扣款。',
  'Send the same idempotency key with each try, and store it under a unique constraint together with the charge.':
    '每次重试都带同一个幂等键，并把它和扣款一起存储，加上唯一约束。',
  'no idempotency key': '没有幂等键',
  'an idempotency key': '有幂等键',
  'No order is charged twice when answers of payments are lost.': 'payments 的响应丢失时，没有订单被重复扣款。',
  'An order without its ticket': '订单缺少门票',
  'A shop on nopCommerce had an order that lacked some of its items. A database error had interrupted the code that stores them, which used no transaction.':
    '一家使用 nopCommerce 的商店出现了缺少部分商品的订单。数据库错误打断了保存商品的代码，而这段代码没有使用事务。',
  'There, a login to SQL Server failed. Here PostgreSQL reports a deadlock for some of the tickets.':
    '当时是登录 SQL Server 失败。这里是 PostgreSQL 对一部分门票报告死锁。',
  'Some orders fail in both variants. Without a transaction, their rows stay in the database.':
    '两个变体中都有部分订单失败。没有事务时，它们的行会留在数据库里。',
  'Store all rows that belong together in one transaction.': '把属于同一整体的所有行放在一个事务里保存。',
  'no transaction': '没有事务',
  'one transaction': '一个事务',
  'No order is stored without its ticket when a statement fails.': '语句失败时，不会留下没有门票的订单。',
  'The order is stored, and its message is lost': '订单已保存，消息却丢了',
  'Lago committed an event, and only then queued its job in Redis. With Redis down, the event was stored and its job never ran.':
    'Lago 先提交事件，然后才把它的任务放入 Redis 队列。Redis 不可用时，事件已保存，任务却永远不会执行。',
  'The source describes a bug, not an outage. Lago now removes the event if its job can’t be queued; this shop uses an outbox.':
    '来源描述的是缺陷，而不是一次故障。Lago 现在会在任务无法入队时删除事件；这个商店使用的是 outbox。',
  'Orders keep succeeding in both variants. Without an outbox, some are never mailed.':
    '两个变体中下单都一直成功。没有 outbox 时，部分订单永远收不到邮件。',
  'Write the message to an outbox table in the transaction of the order, and send it from there until that succeeds.':
    '在订单的事务里把消息写入 outbox 表，再从那里反复发送，直到成功。',
  'A message can then arrive twice, so its consumer has to recognize a repetition.':
    '这样消息可能到达两次，所以消费者必须能识别重复。',
  'no outbox': '没有 outbox',
  'an outbox': '有 outbox',
  'Every confirmed order gets its mail, even if messages to the queue are lost.':
    '即使发往队列的消息丢失，每个已确认的订单也都会收到邮件。',
  'A job dies with its worker': '任务随 worker 一起消失',
  'A user of Sidekiq lost jobs whenever a deploy killed a worker, or a worker crashed. Sidekiq takes a job from Redis with BRPOP before it does the work.':
    '一位 Sidekiq 用户发现，每当部署杀死 worker 或 worker 崩溃时，任务就会丢失。Sidekiq 在执行任务之前就用 BRPOP 把它从 Redis 中取走了。',
  'The mailer is a small Node program. It is a little slower than the orders arrive, so each crash meets a job.':
    'mailer 是一个小型 Node 程序。它的处理速度略低于订单到达的速度，所以每次崩溃都会碰上一个任务。',
  'No request fails because of the crashes. The jobs that wait in the queue survive them, and the one in progress does not.':
    '崩溃不会导致任何请求失败。在队列中等待的任务不受影响，正在处理的那个则会丢失。',
  'Keep a job in the queue until it is done, with BLMOVE or the acknowledgements of your broker. Make the job safe to repeat.':
    '用 BLMOVE 或消息代理的确认机制，让任务在完成之前一直留在队列里。同时保证任务可以安全地重复执行。',
  'jobs leave the queue at once': '任务立即离开队列',
  'jobs are acknowledged when done': '任务完成后才确认',
  'Every confirmed order gets its mail, even if the mailer crashes.':
    '即使 mailer 崩溃，每个已确认的订单也都会收到邮件。',
}
