/** Chinese for the texts of the drills that ship, by their English form in `resources`. */
export const drills: Readonly<Record<string, string>> = {
  'Slow disk on the leader': 'leader 慢盘',
  'Shopping carts': '购物车',
  'The web shop stores every customer\'s cart here. It reads the cart on each page and writes it on each click on "Add to cart". A page that hangs for more than half a second costs sales.':
    '网店的购物车都存在这里。每打开一个页面读一次，每点一次“加入购物车”写一次。页面卡住超过半秒，就会丢单。',
  'Customer support': '客服',
  'Three customers in the last minute say that "Add to cart" hangs. Browsing works, but it is sluggish.':
    '刚才一分钟里有三位顾客反映“加入购物车”点了没反应。能浏览，就是有点卡。',
  "Most reads are fast enough, and no write is. Find out what a write needs that a read doesn't.":
    '读大多很快，写却没有一个快的。想想写比读多了哪一步。',
  'A write is done when a majority has it on disk. Compare the fsync times of the nodes.':
    '多数派落盘后，写入才算完成。对比各节点的 fsync 耗时。',
  'The disk of the leader is slow. The other nodes are healthy.': 'leader 的盘慢，其他节点都正常。',
  "Each fsync on the leader's disk took 700 ms. Heartbeats need no disk, so the leader kept its role, and every write waited for its disk.":
    'leader 每次 fsync 要 700 ms。心跳不用写盘，所以它一直是 leader，而所有写入都在等它的盘。',
  'Transfer leadership to a node with a healthy disk. A slow follower delays no writes as long as the others form a majority.':
    '把 leader 切到盘正常的节点。follower 盘慢不要紧，只要其余节点够多数派，写入就不受影响。',
  'An election replaces a dead leader, but a slow one stays until somebody moves it.':
    'leader 宕机会自动选新的，leader 变慢却不会，得有人把它切走。',
  'Two of three members are down': '三个成员宕了两个',
  'Login sessions': '登录会话',
  'The identity provider keeps its sessions in this etcd cluster. Each login writes one, and each request of a signed-in user reads one. When it fails, nobody can sign in to anything.':
    '统一登录的会话都存在这个 etcd 集群里。每次登录写一次，已登录用户的每个请求读一次。它一挂，谁都登不进任何系统。',
  'IT service desk': 'IT 服务台',
  'Nobody in the Berlin office can log in. The login page just spins. Is this known?':
    '上海办公室全都登录不了，登录页一直转圈。这是已知问题吗？',
  'Data centre operations': '机房值班',
  'FYI, a power strip in rack 14 tripped a minute ago. Power is back. Some servers did not start their services.':
    '通报一下：14 号机柜的 PDU 一分钟前跳闸，电已经恢复，但有些服务器上的服务没起来。',
  'Check which members answer at all.': '看看哪些成员还有响应。',
  'Two of three members are down. The remaining one has no majority, so it can neither commit nor elect.':
    '三个成员宕了两个，剩下一个凑不齐多数派，既不能提交，也选不出 leader。',
  'The processes on n2 and n3 do not run. Nothing prevents them from starting.':
    'n2 和 n3 的进程没有运行，随时可以拉起来。',
  'The processes of n2 and n3 died. One of three members is no majority, so neither writes nor linearizable reads were possible.':
    'n2 和 n3 的进程都退出了。三个成员只剩一个，没有多数派，写入和线性一致读全部不可用。',
  'Restart the members that are down. The first one that returns restores the majority.':
    '重启宕掉的成员，第一个回来就恢复了多数派。',
  'Restore the majority first. Everything else can wait.': '先恢复多数派，别的都可以等。',
  'Nothing happens': '什么都没发生',
  'Feature flags': '功能开关',
  'All services read their feature flags here, and product teams change a flag now and then. Services keep the last known flags for an hour, so a short outage hurts only those that start at that moment.':
    '各个服务都从这里读功能开关，产品团队偶尔改一下。服务会把上次读到的开关缓存一小时，所以短暂中断只影响那时正在启动的服务。',
  'Mobile team': '移动端团队',
  'We are switching on the new checkout for 5 % of users. Does everything look OK on your side?':
    '我们正在给 5% 的用户放量新的结账页，你们那边看着正常吗？',
  'Compare the graphs with the start of the drill.': '和演练刚开始时的监控图比一比。',
  'No node has restarted, the leader is the same, and clients get the same answers in the same time.':
    '没有节点重启过，leader 没变，客户端拿到的响应和耗时也都没变。',
  'Nothing is wrong.': '一切正常。',
  'Nothing happened. The new checkout caused no more requests than the old one.':
    '什么都没发生。新的结账页并没有比旧的多发请求。',
  'Answer the question and do nothing. Every action on a healthy cluster is a risk.':
    '回复同事，然后什么都别动。在健康的集群上，任何操作都是风险。',
  'A question from a colleague is no symptom.': '同事来问一句，不等于出了故障。',
  'Clients cannot reach the leader': '客户端连不上 leader',
  'Payment tokens': '支付令牌',
  'The checkout exchanges card numbers for tokens and stores the tokens here. Without a token there is no payment. The payment provider gives up after 10 s and cancels the order.':
    '结账时把银行卡号换成令牌，并存到这里。没有令牌就付不了款。支付渠道等 10 秒就会取消订单。',
  'Payments team': '支付团队',
  'Checkout errors are at 100 % since a minute or so. We have not deployed anything.':
    '大概一分钟前开始，结账 100% 报错。我们没有发布过。',
  'Colleague on call': '值班同事',
  'Your cluster looks healthy to me: all nodes up, one leader, no elections. Must be the payment provider.':
    '你们集群看着挺健康：节点都在，一个 leader，没有选举。应该是支付渠道的问题。',
  'The nodes agree with each other. Check what the clients can reach.': '节点之间没有分歧。看看客户端能连到谁。',
  'The followers answer the clients, but only to name the leader.':
    'follower 会响应客户端，但只是告诉它们 leader 是谁。',
  'No client can reach the leader. A new firewall rule drops their packets to that node.':
    '没有客户端连得上 leader。新加的防火墙规则把发往该节点的包都丢了。',
  'A firewall rule dropped all packets from clients to the leader. The nodes still reached each other, so there was no reason for an election.':
    '一条防火墙规则丢掉了客户端发往 leader 的所有包。节点之间仍然连通，所以不会触发选举。',
  'Transfer leadership to a node that clients can reach. Then remove the firewall rule.':
    '把 leader 切到客户端连得上的节点，再删掉那条防火墙规则。',
  'A cluster is healthy when its clients are, not when its nodes are.': '集群健不健康，看的是客户端，不是节点。',
  'A follower is down, and clients notice nothing': 'follower 宕机，客户端无感',
  'Electricity meters': '智能电表',
  'Meters report their readings every 15 minutes, and the billing system collects them at night. An incident wakes the whole team, so declare one only if meters or billing are affected.':
    '电表每 15 分钟上报一次读数，计费系统夜里来取。通报故障会把整个团队叫醒，所以只有电表或计费受影响时才通报。',
  'One of your servers has a broken mainboard. A replacement arrives tomorrow morning.':
    '你们有台服务器主板坏了，备件明天上午到。',
  'Compare the errors and response times of the clients with the start of the drill.':
    '把客户端的错误和响应时间与演练刚开始时对比。',
  'Four of five nodes are left, and three are enough.': '五个节点还剩四个，三个就够了。',
  'Clients notice nothing. The cluster can lose one more node.': '客户端没有感觉，集群还能再坏一个节点。',
  'One follower died. A cluster of five needs three nodes, so no request failed.':
    '一个 follower 宕机。五节点集群只需要三个，所以没有请求失败。',
  'Write a ticket for the replacement. Until it arrives, postpone everything that restarts nodes.':
    '提个换件工单。备件到位之前，凡是要重启节点的操作都往后推。',
  'Lost redundancy is a ticket. An incident is what users feel.': '冗余少了，提工单；用户受影响了，才算故障。',
  'The leader dies and is replaced': 'leader 宕机后自动换主',
  'Stock levels': '库存数量',
  'The warehouses book every item that comes in or goes out in this etcd cluster. The web shop reads the numbers to show what is available. Scanners repeat a booking until it succeeds.':
    '仓库的每笔出入库都记在这个 etcd 集群里，网店从这里读可售库存。扫码枪会一直重试，直到记账成功。',
  'Warehouse Leipzig': '苏州仓',
  'Scanners beeped red for a few seconds. Do we have to book those items again?':
    '刚才扫码枪有几秒亮红灯，那几件货要重新扫吗？',
  'Check when the errors began, and when they ended.': '看看错误从什么时候开始，什么时候结束。',
  'The cluster has a new leader since then.': '从那以后，集群换了新 leader。',
  "The old leader's server rebooted. The other two members elected a new leader, and the third one returns by itself.":
    '原 leader 所在的服务器重启了。另外两个成员选出了新 leader，第三个会自己回来。',
  "The leader's server rebooted after a kernel update. The other members elected a new leader within two election timeouts.":
    'leader 所在的服务器因内核更新重启，其余成员在两个选举超时之内选出了新 leader。',
  'Make sure that the errors have ended, and that the third member returns. Nothing else is needed.':
    '确认错误已经停止，第三个成员也回来了，其他什么都不用做。',
  'A short outage that is over needs an explanation, not an action.': '已经过去的短暂中断，需要的是解释，不是操作。',
  'Flapping link without PreVote': '链路闪断，且没有开 PreVote',
  'Device registry': '设备注册中心',
  'Two million smart thermostats register here when they come online, and fetch their settings. A thermostat that gets no answer keeps its last settings and tries again a minute later.':
    '两百万台智能温控器上线时在这里注册，并拉取设置。拿不到响应的会沿用上次的设置，一分钟后再试。',
  'Firmware team': '固件团队',
  'About a third of the registrations fail, but it comes and goes. Retrying helps most of the time.':
    '大约三分之一的注册会失败，时好时坏，重试一下多半能成功。',
  'Errors come in waves. Check what else changes at the same rhythm.':
    '错误一阵一阵地来。看看还有什么也按同样的节奏变化。',
  'The term rises every few seconds. Check which node starts the elections.':
    '任期每隔几秒就涨。看看是哪个节点在发起选举。',
  'The link of n3 goes up and down. Each time it returns, it has a higher term and takes the leader down.':
    'n3 的链路时断时续。每次连回来，它的任期都更高，把 leader 顶了下来。',
  'The network cable of n3 had a loose contact. Whenever n3 lost the leader, it campaigned and raised its term. When the link came back, the higher term forced the leader to step down.':
    'n3 的网线接触不良。它每次失去 leader 就发起选举、抬高任期；链路一恢复，更高的任期就逼得 leader 退位。',
  "Isolate or remove the unstable node. The other two are a majority. Turn PreVote on, then such a node can't disturb the others.":
    '隔离或移除这个不稳定的节点，另外两个就是多数派。再打开 PreVote，这类节点就打断不了集群了。',
  'A node that comes and goes does more harm than one that is gone.': '时断时续的节点，比彻底断开的节点更害事。',
  'Twice the load, which the cluster can carry': '负载翻倍，但集群扛得住',
  'Coupon codes': '优惠券',
  'The web shop checks and redeems coupon codes here. A code must not be redeemed twice, so the shop rejects a coupon rather than guess. Marketing sends campaigns without telling anyone.':
    '网店在这里校验和核销优惠券。同一张券不能核销两次，拿不准时宁可拒绝。市场部发活动从来不打招呼。',
  Marketing: '市场部',
  'Our summer newsletter is out to 400,000 customers! Exciting!': '夏季大促的推送已经发给 40 万用户啦！好激动！',
  'Shop team': '商城团队',
  'Traffic has doubled. Can you throttle the clients before the cluster falls over?':
    '流量翻倍了，要不要在集群被打垮之前先限流？',
  'Compare what clients send with what they get.': '对比客户端发出的请求和得到的响应。',
  'The request rate has doubled. Response times and errors have not changed.': '请求量翻倍，响应时间和错误都没变。',
  'The cluster carries the new load without effort.': '集群轻松扛住了新的负载。',
  'A newsletter doubled the request rate. The cluster answered all requests as fast as before.':
    '一次推送让请求量翻倍，集群的响应和之前一样快。',
  'Watch the response times, and leave the clients alone. Shedding load would reject customers for nothing.':
    '盯住响应时间，不要动客户端。限流只会平白赶走顾客。',
  'More load is not overload. Overload shows in response times and errors.':
    '负载高不等于过载。是否过载，看响应时间和错误。',
  'Timeouts shorter than the round trip, and a planned restart': '选举超时小于往返时间，又赶上计划内重启',
  'Seat bookings': '选座锁票',
  'Three sites run one node each. The booking system locks a seat here before it sells it, and waits up to 2.5 s for the lock. Without locks it stops selling.':
    '三个机房各跑一个节点。售票系统卖票前先在这里锁座，最多等 2.5 秒。锁不到就停售。',
  'Platform team': '平台团队',
  'Certificate rollout: we are restarting your nodes one after another, starting now. No impact expected.':
    '更换证书：现在开始逐个重启你们的节点，预计无影响。',
  'Ticket office': '票务部',
  'No seat can be booked. The website says "try again later" for every show.':
    '一个座位都订不了，所有场次都显示“请稍后再试”。',
  'All nodes run. Check whether one of them leads.': '所有节点都在运行。看看有没有 leader。',
  'Nodes campaign again and again, and none wins. Compare the time that a vote takes with the time that a candidate waits.':
    '节点反复发起选举，却没有一个胜出。比较一次投票要多久、candidate 肯等多久。',
  'A round trip takes 600 ms, and the election timeout is 250 to 500 ms. No election can succeed.':
    '往返时间是 600 ms，而选举超时只有 250～500 ms，选举不可能成功。',
  'The traffic between the sites took a detour, and a round trip took 600 ms. Then the leader was lost, and no other could be elected: an election needs a round trip, and each candidate gave up after 250 to 500 ms.':
    '机房之间的流量绕了路，往返时间变成 600 ms。随后 leader 没了，新的又选不出来：选举需要一个往返时间，而 candidate 等 250～500 ms 就放弃了。',
  'Raise the election timeout above the round trip. Ten times the round trip is the rule.':
    '把选举超时调到往返时间以上，经验值是十倍。',
  'A cluster can live with a slow network for a long time, until it has to elect a leader.':
    '网络慢，集群可以撑很久，直到它需要选 leader 的那一刻。',
  'The leader can send but not receive': 'leader 发得出、收不到',
  'Order numbers': '订单号',
  "Every order gets its number here, and the accounting system checks that there is no gap. Shops can't sell without a number. The cluster runs an old configuration that nobody wants to touch.":
    '每笔订单在这里取号，财务系统会检查有没有跳号。没有号，门店就卖不了货。集群用的是一份谁都不想碰的老配置。',
  'Shop operations': '门店运营',
  'Tills in all stores show "please wait" when closing a sale. Queues are getting long.':
    '所有门店的收银机结账时都显示“请稍候”，队伍越排越长。',
  "There is a leader, and its term has not changed for days. So it can't be the cluster, can it?":
    'leader 在，任期好几天没变过，那就不会是集群的问题吧？',
  'There is a leader, but check whether it still commits anything.': 'leader 是在，但要看看它还能不能提交。',
  'The followers hear the leader. Check whether the leader hears the followers.':
    'follower 听得到 leader。看看 leader 听不听得到 follower。',
  'Nothing from the followers arrives at the leader, and it does not step down by itself.':
    'follower 的消息一条也到不了 leader，而它不会自己退位。',
  'A half-failed switch port dropped everything that was sent to the leader. Its heartbeats still arrived, so no follower campaigned. With checkQuorum off, a leader without a majority keeps its role.':
    '一个半坏的交换机端口，把发给 leader 的包全丢了。leader 的心跳仍然发得出去，所以没有 follower 发起选举。checkQuorum 又没开，失去多数派的 leader 就不会退位。',
  'Restart or isolate the leader, so that the others elect a new one. Turn checkQuorum on, then this heals by itself.':
    '重启或隔离 leader，让其余节点选出新的。再打开 checkQuorum，以后就能自愈。',
  'A leader without followers that answer is no leader, whatever the status page says.':
    '没有 follower 响应的 leader 不算 leader，不管状态页怎么写。',
  'All links become a little slower': '所有链路都慢了一点',
  'Map tiles': '地图瓦片',
  'The delivery app looks up here which map tiles are current. Drivers notice nothing as long as an answer takes less than half a second. Declare an incident only if they do.':
    '配送 App 在这里查哪些地图瓦片是最新的。响应在半秒以内，骑手就没有感觉。只有骑手受影响时才通报故障。',
  'P99 has gone through the roof, look at that graph! Shall we fail over before it gets worse?':
    'P99 飙上天了，你看那张图！要不要趁还没恶化先切换？',
  'Check the unit on the axis of that graph, and the objective.': '看清楚那张图纵轴的单位，再看看 SLO。',
  'Round trips between all nodes have grown by the same amount at the same moment.':
    '所有节点之间的往返时间，在同一时刻增加了同样多。',
  'Requests take 50 ms longer, and the objective allows 500 ms. Nobody notices.':
    '请求多花了 50 ms，而 SLO 允许 500 ms，没人会察觉。',
  'A network provider moved the traffic between the sites to a longer route. Each commit took 50 ms more, a tenth of what the objective allows.':
    '运营商把机房之间的流量切到了更长的线路。每次提交多花 50 ms，只有 SLO 允许值的十分之一。',
  'Do nothing to the cluster, and ask the network provider how long the detour will last.':
    '集群什么都别动，问问运营商要绕多久。',
  'A graph that jumps is a reason to look, and the objective decides whether it is a reason to act.':
    '曲线突变，值得去看一眼；要不要动手，由 SLO 说了算。',
  "A dead follower distracts from the leader's slow disk": '宕掉的 follower 掩盖了 leader 的慢盘',
  'Price lists': '价格表',
  'Buyers in 30 countries change prices here all day, and the shops read them. A price that is saved too late means goods sold at a loss.':
    '30 个国家的采购整天在这里改价，门店从这里读。价格保存晚了，就是亏本卖货。',
  'One node is down, that must be it. I can restart it if you like.': '有个节点挂了，肯定是它。要的话我来重启。',
  Purchasing: '采购部',
  'Saving a price takes forever, sometimes it says "timed out". Should we stop for today?':
    '保存一个价格要等半天，有时还提示“超时”。今天先停了吗？',
  'One of five nodes is down. Work out whether the others can do without it.':
    '五个节点宕了一个。想一想，其余的少了它行不行。',
  'Four nodes are enough. Compare how long each of them needs to write to its disk.':
    '四个节点足够了。对比它们各自写盘要多久。',
  "The leader's disk is slow. The dead node has nothing to do with it.": 'leader 的盘慢，和宕掉的那个节点无关。',
  "One follower died, which a cluster of five does not notice. At almost the same time, the leader's disk became slow, and every write waited 700 ms for it.":
    '一个 follower 宕机，五节点集群并不受影响。几乎同时，leader 的盘变慢，每次写入都要等它 700 ms。',
  'Transfer leadership to a node with a healthy disk. Restart the dead node afterwards.':
    '把 leader 切到盘正常的节点，之后再重启宕掉的那个。',
  'The most visible problem is not always the one that hurts. Check whether it explains the symptom.':
    '最显眼的问题，不一定是真正造成影响的那个。先看它能不能解释现象。',
  'Retries keep the cluster down after a short disturbance': '短暂抖动过后，重试让集群起不来',
  'Audit log': '审计日志',
  "Every service writes what it did to this log, by law. The lines between the nodes are leased and just wide enough. Services block when they can't write for a few minutes.":
    '按法规要求，每个服务做过什么都要写进这里。节点之间是租来的专线，带宽刚刚够用。几分钟写不进去，服务就会阻塞。',
  'Network team': '网络团队',
  'We had a short problem with the load balancers, 10 seconds at most. It is solved.':
    '负载均衡刚才出了点小问题，最多 10 秒，已经解决了。',
  'Backend team': '后端团队',
  'Still nothing but timeouts here, although the network is fine again. By the way, we released a new client library today, it is much more robust.':
    '网络是好了，可我们这边还是全部超时。对了，今天刚上线了新的客户端库，健壮多了。',
  'The disturbance is over. Check what clients send now, compared with before.':
    '抖动已经过去了。对比客户端现在和之前发来的请求。',
  'Clients send each request several times. The lines between the nodes are full.':
    '客户端把每个请求发了好几遍，节点之间的专线已经打满。',
  'The new client library retries six times. These retries keep the lines full, and full lines cause more retries.':
    '新的客户端库会重试六次。重试占满专线，专线一满又引出更多重试。',
  'A short disturbance made responses late. The new client library then sent each request up to seven times, which was more than the lines between the nodes could carry. Responses stayed late, so clients kept retrying.':
    '一次短暂抖动让响应变慢。新的客户端库随即把每个请求最多发了七遍，超出了节点间专线的带宽。响应一直慢，客户端就一直重试。',
  'Stop the retries until the queues are empty. Then allow them again with a budget of one retry for ten requests.':
    '先停掉重试，等队列排空；再放开，并把重试限制在每十个请求一次。',
  'If an outage outlives its trigger, look for something that feeds it.':
    '诱因消失了，故障还在，就去找是什么在给它续命。',
  "One node is dead, and the leader's disk is slow": '一个节点宕机，leader 又是慢盘',
  "Doctors' appointments": '门诊预约',
  'Surgeries and patients book appointments here, around the clock. The reception desks see a spinning wheel when saving takes more than half a second, and they call at once.':
    '诊所和患者全天候在这里预约。保存超过半秒，前台就会看到转圈，电话马上打过来。',
  'Surgery in Kiel': '徐汇门诊部',
  'Saving an appointment takes ages. We are writing them on paper now.': '保存一个预约要等好久，我们现在先记在纸上。',
  'I saw something like this last month. We moved the leader and it was fine.':
    '上个月见过类似的情况，把 leader 切走就好了。',
  'There are two problems, and solving one of them is not enough.': '有两个问题，只解决一个不够。',
  'A write needs two of three nodes. Check which two are left, and how fast each of them writes.':
    '写入需要三个节点中的两个。看看还剩哪两个，各自写盘多快。',
  "One node is dead, and the leader's disk is slow. Without the dead node, every majority includes the slow disk.":
    '一个节点宕机，leader 的盘又慢。少了宕掉的那个，任何多数派都绕不开慢盘。',
  "n3 died, and then the leader's disk became slow. Both remaining nodes had to confirm each write, so moving the leader alone changed nothing.":
    'n3 先宕机，随后 leader 的盘变慢。剩下的两个节点必须都确认每次写入，所以只切 leader 没有用。',
  'Restart the dead node, then transfer leadership away from the slow disk. In this order, two healthy nodes form the majority.':
    '先重启宕掉的节点，再把 leader 从慢盘上切走。按这个顺序，两个健康节点就能构成多数派。',
  'Before you repair a node, work out which majority is left and whether it is healthy.':
    '动手修节点之前，先算清楚剩下的多数派是谁、健不健康。',
  'Two nodes are dead, and a third one is cut off': '两个节点宕机，第三个断网',
  'Parcel tracking': '包裹追踪',
  "Sorting centres record where each parcel is. A conveyor stops when it can't record a parcel, and 300 people wait. Customers look up their parcels in the same cluster.":
    '分拣中心在这里记录每个包裹的位置。记不上，传送带就停，300 个人干等着。客户查快递也用同一个集群。',
  'Sorting centre Hanover': '杭州分拣中心',
  'All belts have stopped. How long will this take? I have 40 lorries at the gate.':
    '传送带全停了，还要多久？门口堵着 40 辆货车。',
  'A switch in hall 2 is dead, we are replacing it. Give us half an hour.':
    '2 号厅有台交换机坏了，正在换，给我们半小时。',
  'Five nodes need three that reach each other. Count them.': '五个节点需要三个互相连通。数一数。',
  'Two nodes do not run, and a third one runs but reaches nobody. Only one of these problems can be solved from here.':
    '两个节点没有运行，第三个在运行但谁也连不上。这两个问题，从这里只能解决一个。',
  'Restart n4 or n5. n3 stays cut off until the switch is replaced, and is not needed.':
    '重启 n4 或 n5。n3 要等交换机换好才能恢复，现在用不着它。',
  'A power failure stopped n4 and n5, and a dead switch cut off n3. Two of five nodes were left, which is no majority.':
    '停电让 n4 和 n5 停机，交换机损坏又断开了 n3。五个节点只剩两个，不够多数派。',
  'Restart one of the dead nodes, which completes the majority. Restart the other one too, to be able to lose a node again.':
    '重启一个宕掉的节点，就凑齐了多数派。另一个也重启，这样才经得起再坏一个。',
  'With several failures at once, repair first what takes least time and restores the majority.':
    '同时坏了好几处时，先修耗时最短、又能恢复多数派的那个。',
  'Clients stay with a primary that is cut off': '客户端赖在已断网的旧主上',
  'Gift vouchers': '礼品卡',
  'The shops look vouchers up here, and store what is left on them. The data is in Valkey. Sentinel makes another node the primary when the old one is down.':
    '门店在这里查礼品卡，并记录余额。数据存在 Valkey 里。原来的主节点宕机时，Sentinel 会把另一个节点提升为主。',
  'Shop in Leeds': '南京门店',
  'Every voucher takes a second or more. There is a queue at the till.': '每张礼品卡都要刷一秒多，收银台排起队了。',
  "Sentinel has promoted a new primary, and that one is bored. So it can't be Valkey.":
    'Sentinel 已经提升了新主，而且新主闲得很，所以不会是 Valkey 的问题。',
  'Ask each node who is the primary.': '逐个问问节点：谁是主？',
  'Two nodes take writes. Look which of them the clients use.': '有两个节点在接受写入。看看客户端用的是哪个。',
  "The old primary reaches no other node, and clients reach it slowly. They won't leave it as long as it answers.":
    '旧主连不到任何其他节点，客户端连它也很慢。只要它还有响应，客户端就不会离开。',
  'A damaged switch port cut the primary off from the other nodes, and delayed its clients. Sentinel promoted another node, but the clients stayed with the old one, and what they wrote there is lost.':
    '交换机端口损坏，把主节点与其他节点隔开，还拖慢了它的客户端。Sentinel 提升了另一个节点，客户端却留在旧主上，写进去的数据都丢了。',
  'Restart or isolate the old primary, so that its clients look for the new one.': '重启或隔离旧主，让客户端去找新主。',
  'A failover is complete when the clients have moved. With min-replicas-to-write, a primary without replicas sends them away itself.':
    '客户端都切过去了，故障切换才算完成。设了 min-replicas-to-write，没有副本的主节点会自己把客户端赶走。',
  'The cache is gone, and its misses overload the stock service': '缓存没了，未命中的请求压垮了库存服务',
  'Tea shop': '茶叶网店',
  'Customers browse products, order them, and view their orders. The runbook calls the cache optional: without it, stock reads the prices from its database.':
    '顾客在这里浏览商品、下单、查看订单。运维手册上说缓存可有可无：没有缓存，stock 会直接从数据库读价格。',
  'Product pages load for seconds, and then they show an error. Nobody can order.':
    '商品页要转好几秒，然后报错。谁都下不了单。',
  'The cache can wait, it is optional. Stock is the slow one. Shall we restart stock?':
    '缓存不急，本来就可有可无。慢的是 stock，要不要重启 stock？',
  'Follow the slow calls from the gateway to the right, and find the last service that is slow.':
    '从 gateway 开始，沿着变慢的调用往右找，看最后一个变慢的是哪个服务。',
  'Stock gets as many calls as before. Read its log, and find out what each of them costs now.':
    'stock 收到的调用和以前一样多。看看它的日志，想想现在每次调用要多做什么。',
  'The cache is down. Every read goes to a database that serves only 50 queries a second.':
    '缓存挂了。每次读都打到数据库，而数据库每秒只能处理 50 次查询。',
  'The cache crashed. Stock then sent 66 queries a second to a database that serves 50, so its queue grew without end. Orders failed too, because they need the same database.':
    '缓存进程崩溃。stock 随后每秒向数据库发 66 次查询，而数据库只能处理 50 次，队列越排越长。下单要用同一个数据库，所以也跟着失败。',
  'Restart the cache. Shedding load helps until it is back. A restart of stock only empties a queue that fills again.':
    '重启缓存。缓存恢复之前可以先限流。重启 stock 只是清空队列，很快又会排满。',
  'A cache is optional only if the database can carry the whole load. Let misses for the same key share one query.':
    '只有数据库扛得住全部流量，缓存才算可有可无。同一个键的未命中请求应该合并成一次查询。',
  'A frozen replica of payments takes all workers of orders': 'payments 的一个副本卡死，占满了 orders 的 worker',
  Checkout: '结算下单',
  'Orders reserves the item, has it charged by one of two replicas of payments, and stores the order. Viewing an order needs no other service.':
    'orders 先预留商品，再交给 payments 的两个副本之一扣款，最后保存订单。查看订单不依赖其他服务。',
  'Customers can browse, but they can neither order nor see their orders.':
    '顾客能浏览商品，但既下不了单，也看不了订单。',
  'It is not us: both of our processes run, and we log no errors. Even viewing an order fails, and that never calls us.':
    '不是我们的问题：两个进程都在，日志里也没有报错。连查看订单都失败了，那个根本不调我们。',
  'Orders hardly calls its dependencies any more. Work out what its workers are doing.':
    'orders 几乎不再调用下游了。想想它的 worker 都在干什么。',
  'A process that runs does not have to answer. Ask each replica behind orders for its status.':
    '进程还在，不代表它有响应。逐个查看 orders 下游各副本的状态。',
  'One replica of payments is frozen. Orders has no timeout, so each call to it keeps a worker for ever.':
    'payments 有一个副本卡死了。orders 没设超时，每调它一次，就永久占住一个 worker。',
  'One replica of payments froze, but its port still accepted connections. Orders waits for payments without a timeout, so every second charge kept a worker. Within seconds all ten were taken, and viewing an order failed too.':
    'payments 的一个副本卡死，但端口仍能建立连接。orders 调 payments 没设超时，每两次扣款就有一次占住一个 worker。几秒之内十个 worker 全被占满，连查看订单也失败了。',
  'Restart or isolate the frozen replica. That closes its connections and frees the workers. A restart of orders helps only for seconds.':
    '重启或隔离卡死的副本，它的连接随之断开，worker 就释放了。重启 orders 只能管几秒。',
  'The service that looks broken may only be waiting. Give every call a timeout, and a slow dependency workers of its own.':
    '看起来坏掉的服务，可能只是在等别人。每个调用都要设超时，慢的下游要用单独的 worker。',
}
