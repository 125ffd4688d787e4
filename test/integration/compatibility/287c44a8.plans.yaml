# resources/comparisons/etcd-delay.yaml
# At which delay between its members does etcd miss its objective? The delay is one way, on all links of the leader.
faultline: 1
title: How slow may the network of etcd get?
hypothesis: While its members are far apart, etcd answers 99 % of the requests within 250 ms.
seed: 1
cluster: { system: etcd, nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] } }
load: { rate: 100/s }
phases: { warmup: 1s, baseline: 2s, faults: 4s, recovery: until recovered, hold: 3s }
timeline:
  - { id: slow, at: 0s, for: 4s, fault: latency, target: leader, latency: 50ms }
slos:
  - { name: fast, objective: 99%, good: { outcome: ok, within: 250ms } }
expect:
  - { metric: availability, fault: slow, during: fault, is: ">= 99%" }
compare:
  find: timeline.slow.latency
  between: [10ms, 300ms]
---
# resources/comparisons/etcd.yaml
# Our Raft and etcd with the same timeouts: which one recovers faster from a crash of the leader?
# etcd's status is read every 20 ms during an election, so its times include up to 20 ms until the client knows the new leader.
faultline: 1
title: Faultline's nodes and etcd
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] } }
compare:
  vary: { cluster.system: [faultline, etcd] }
  trials: 20
  difference: 20ms
---
# resources/comparisons/raft-figure-16-narrow.yaml
# The three narrowest ranges in figure 16 of the Raft paper. All nodes time out almost together, so votes split again and again; the paper's
# longest trial took nearly nine minutes. Here a trial without a leader after 5 s counts as "not recovered".
faultline: 1
title: Figure 16 of the Raft paper, narrow ranges
cluster:
  nodes: 5
  raft: { preVote: false, checkQuorum: false }
  network: { latency: 7ms, jitter: 1ms }
variants:
  150-155: { cluster.raft.electionTimeout: [150ms, 155ms], cluster.raft.heartbeat: 75ms }
  150-151: { cluster.raft.electionTimeout: [150ms, 151ms], cluster.raft.heartbeat: 75ms }
  150-150: { cluster.raft.electionTimeout: [150ms, 150ms], cluster.raft.heartbeat: 75ms }
compare: { trials: 100, difference: 10ms }
---
# resources/comparisons/raft-figure-16.yaml
# Figure 16 of the Raft paper on real processes: how long is a cluster without a leader after its leader has crashed?
# `faultline compare raft-figure-16` takes about 15 minutes. As in the paper, a heartbeat takes half the shortest
# timeout, and a message and its answer take about 15 ms. The three narrowest ranges are in `raft-figure-16-narrow.yaml`.
faultline: 1
title: Figure 16 of the Raft paper
cluster:
  nodes: 5
  raft: { preVote: false, checkQuorum: false }
  network: { latency: 7ms, jitter: 1ms }
variants:
  150-175: { cluster.raft.electionTimeout: [150ms, 175ms], cluster.raft.heartbeat: 75ms }
  150-200: { cluster.raft.electionTimeout: [150ms, 200ms], cluster.raft.heartbeat: 75ms }
  150-300: { cluster.raft.electionTimeout: [150ms, 300ms], cluster.raft.heartbeat: 75ms }
  12-24: { cluster.raft.electionTimeout: [12ms, 24ms], cluster.raft.heartbeat: 6ms }
  25-50: { cluster.raft.electionTimeout: [25ms, 50ms], cluster.raft.heartbeat: 12ms }
  50-100: { cluster.raft.electionTimeout: [50ms, 100ms], cluster.raft.heartbeat: 25ms }
  100-200: { cluster.raft.electionTimeout: [100ms, 200ms], cluster.raft.heartbeat: 50ms }
compare: { trials: 100, difference: 10ms }
---
# resources/comparisons/read-timeout.yaml
# Which read timeout, and how many retries? Each run has both situations in which a timeout matters: the clients'
# network is slow, and then the leader freezes without closing its connections, so that another node takes over.
faultline: 1
title: Which read timeout, and how many retries?
hypothesis: Clients get through a frozen leader and a slow network with few failures, and never wait long.
seed: 1
cluster: { nodes: 3 }
load: { rate: 100/s, keys: 1000 }
phases: { warmup: 1s, baseline: 2s, faults: 6s, recovery: until recovered, hold: 2s }
timeline:
  - { id: slow, at: 0s, for: 2s, fault: latency, target: all, path: client, latency: 100ms }
  - { id: frozen, at: 4s, for: 2s, fault: pause, target: leader }
expect:
  - { metric: availability, fault: slow, during: fault, is: ">= 95%" }
  - { metric: response.max, fault: frozen, during: fault, is: "<= 1500ms" }
  - { metric: lost_writes, is: "== 0" }
compare:
  vary:
    load.client.readTimeout: [150ms, 500ms, 3s]
    load.client.retry.times: [0, 2]
  by: { metric: availability, phase: faults }
  against: response.max
  trials: 6
---
# resources/comparisons/shop-pay-timeout.yaml
# How long should orders wait for payments? Each run has both situations in which a timeout matters: payments is slow
# but answers, and then it freezes.
faultline: 1
title: How long should the shop wait for payments?
hypothesis: Orders succeed while payments is slow, and other requests don't suffer while it is frozen.
seed: 1
cluster: { system: shop }
load: { rate: 60/s, mix: { order: 30, view: 40, browse: 30 } }
phases: { warmup: 1s, baseline: 2s, faults: 7s, recovery: until recovered, hold: 2s }
timeline:
  - { id: slow, at: 0s, for: 2s, fault: latency, target: payments->orders, latency: 300ms }
  - { id: frozen, at: 4s, for: 3s, fault: pause, target: payments }
slos:
  - { name: availability, objective: 99%, good: { within: 1s } }
expect:
  - { metric: availability, op: order, fault: slow, during: fault, is: ">= 95%" }
  - { metric: availability, op: view, fault: frozen, during: fault, is: ">= 95%" }
compare:
  vary:
    cluster.settings.payTimeout: [200ms, 600ms, 3s]
  by: { metric: availability, phase: faults }
  against: response.max
  trials: 6
---
# resources/comparisons/timeouts.yaml
# Which election timeout should I set? `faultline compare` crashes the leader of each cluster 30 times, in less than three minutes.
faultline: 1
title: Which election timeout?
cluster: { nodes: 5 }
compare:
  vary: { cluster.raft.electionTimeout: [[50ms, 100ms], [150ms, 300ms], [500ms, 1s]] }
  trials: 30
  difference: 20ms
---
# resources/comparisons/valkey-down-after.yaml
# How long should Sentinel wait before it replaces a silent primary? Each trial starts three nodes, kills the primary and ends the nodes.
faultline: 1
title: How soon should Sentinel replace a primary?
cluster: { system: valkey-sentinel }
compare:
  vary: { cluster.settings.downAfter: [1s, 5s] }
  trials: 6
  difference: 500ms
---
# resources/drills/01-carts.yaml
faultline: 1
title: Slow disk on the leader
cluster: { nodes: 5, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 60/s, keys: 200 }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: disk, at: 0s, fault: fsync-slow, delay: 700ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Shopping carts
  level: 1
  brief: >-
    The web shop stores every customer's cart here. It reads the cart on each page and writes it on each click on "Add to cart".
    A page that hangs for more than half a second costs sales.
  messages:
    - { after: 40s, from: Customer support, text: "Three customers in the last minute say that \"Add to cart\" hangs. Browsing works, but it is sluggish." }
  hints:
    - Most reads are fast enough, and no write is. Find out what a write needs that a read doesn't.
    - A write is done when a majority has it on disk. Compare the fsync times of the nodes.
    - The disk of the leader is slow. The other nodes are healthy.
  cause: Each fsync on the leader's disk took 700 ms. Heartbeats need no disk, so the leader kept its role, and every write waited for its disk.
  remedy: Transfer leadership to a node with a healthy disk. A slow follower delays no writes as long as the others form a majority.
  steps:
    - { id: remedy-1, at: 30s, for: 5s, fault: transfer, target: leader }
  lesson: An election replaces a dead leader, but a slow one stays until somebody moves it.
---
# resources/drills/02-logins.yaml
faultline: 1
title: Two of three members are down
cluster: { system: etcd, nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] } }
blastRadius: { nodes: 3, allowQuorumLoss: true }
load: { rate: 50/s, keys: 100, client: { readTimeout: 2s } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: power, at: 0s, fault: crash, target: "n2, n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s, check: value } }
drill:
  service: Login sessions
  level: 1
  brief: >-
    The identity provider keeps its sessions in this etcd cluster. Each login writes one, and each request of a signed-in user reads one.
    When it fails, nobody can sign in to anything.
  messages:
    - { after: 20s, from: IT service desk, text: "Nobody in the Berlin office can log in. The login page just spins. Is this known?" }
    - { after: 60s, from: Data centre operations, text: "FYI, a power strip in rack 14 tripped a minute ago. Power is back. Some servers did not start their services." }
  hints:
    - Check which members answer at all.
    - Two of three members are down. The remaining one has no majority, so it can neither commit nor elect.
    - The processes on n2 and n3 do not run. Nothing prevents them from starting.
  cause: The processes of n2 and n3 died. One of three members is no majority, so neither writes nor linearizable reads were possible.
  remedy: Restart the members that are down. The first one that returns restores the majority.
  steps:
    - { id: remedy-1, at: 30s, for: 10s, fault: restart, down: 0s, target: n2 }
    - { id: remedy-2, at: 40s, for: 10s, fault: restart, down: 0s, target: n3 }
  lesson: Restore the majority first. Everything else can wait.
---
# resources/drills/03-flags.yaml
faultline: 1
title: Nothing happens
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 80/s, keys: 50, mix: { put: 10, get: 90 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Feature flags
  level: 1
  brief: >-
    All services read their feature flags here, and product teams change a flag now and then. Services keep the last known flags for an hour,
    so a short outage hurts only those that start at that moment.
  messages:
    - { after: 30s, from: Mobile team, text: "We are switching on the new checkout for 5 % of users. Does everything look OK on your side?" }
  hints:
    - Compare the graphs with the start of the drill.
    - No node has restarted, the leader is the same, and clients get the same answers in the same time.
    - Nothing is wrong.
  cause: Nothing happened. The new checkout caused no more requests than the old one.
  remedy: Answer the question and do nothing. Every action on a healthy cluster is a risk.
  lesson: A question from a colleague is no symptom.
---
# resources/drills/04-payments.yaml
faultline: 1
title: Clients cannot reach the leader
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms], requestTimeout: 1s } }
load: { rate: 60/s, keys: 200, client: { connectTimeout: 500ms, readTimeout: 1500ms } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: firewall, at: 0s, fault: partition, path: client, mode: drop, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Payment tokens
  level: 1
  brief: >-
    The checkout exchanges card numbers for tokens and stores the tokens here. Without a token there is no payment. The payment provider gives
    up after 10 s and cancels the order.
  messages:
    - { after: 30s, from: Payments team, text: "Checkout errors are at 100 % since a minute or so. We have not deployed anything." }
    - { after: 70s, from: Colleague on call, text: "Your cluster looks healthy to me: all nodes up, one leader, no elections. Must be the payment provider." }
  hints:
    - The nodes agree with each other. Check what the clients can reach.
    - The followers answer the clients, but only to name the leader.
    - No client can reach the leader. A new firewall rule drops their packets to that node.
  cause: A firewall rule dropped all packets from clients to the leader. The nodes still reached each other, so there was no reason for an election.
  remedy: Transfer leadership to a node that clients can reach. Then remove the firewall rule.
  steps:
    - { id: remedy-1, at: 30s, for: 5s, fault: transfer, target: leader }
  lesson: A cluster is healthy when its clients are, not when its nodes are.
---
# resources/drills/05-meters.yaml
faultline: 1
title: A follower is down, and clients notice nothing
cluster: { nodes: 5, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 50/s, keys: 300, mix: { put: 90, get: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: board, at: 0s, fault: crash, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Electricity meters
  level: 1
  brief: >-
    Meters report their readings every 15 minutes, and the billing system collects them at night. An incident wakes the whole team, so declare one
    only if meters or billing are affected.
  messages:
    - { after: 25s, from: Data centre operations, text: "One of your servers has a broken mainboard. A replacement arrives tomorrow morning." }
  hints:
    - Compare the errors and response times of the clients with the start of the drill.
    - Four of five nodes are left, and three are enough.
    - Clients notice nothing. The cluster can lose one more node.
  cause: One follower died. A cluster of five needs three nodes, so no request failed.
  remedy: Write a ticket for the replacement. Until it arrives, postpone everything that restarts nodes.
  lesson: Lost redundancy is a ticket. An incident is what users feel.
---
# resources/drills/06-stock.yaml
faultline: 1
title: The leader dies and is replaced
cluster: { system: etcd, nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] } }
load: { rate: 60/s, keys: 100, client: { readTimeout: 2s } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: reboot, at: 0s, for: 40s, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s, check: value } }
drill:
  service: Stock levels
  level: 2
  brief: >-
    The warehouses book every item that comes in or goes out in this etcd cluster. The web shop reads the numbers to show what is available.
    Scanners repeat a booking until it succeeds.
  messages:
    - { after: 8s, from: Warehouse Leipzig, text: "Scanners beeped red for a few seconds. Do we have to book those items again?" }
  hints:
    - Check when the errors began, and when they ended.
    - The cluster has a new leader since then.
    - The old leader's server rebooted. The other two members elected a new leader, and the third one returns by itself.
  cause: The leader's server rebooted after a kernel update. The other members elected a new leader within two election timeouts.
  remedy: Make sure that the errors have ended, and that the third member returns. Nothing else is needed.
  lesson: A short outage that is over needs an explanation, not an action.
---
# resources/drills/07-devices.yaml
faultline: 1
title: Flapping link without PreVote
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms], preVote: false } }
load: { rate: 60/s, keys: 200 }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: cable, at: 0s, fault: flapping, period: 2s, duty: 50%, mode: drop, target: n3 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Device registry
  level: 2
  brief: >-
    Two million smart thermostats register here when they come online, and fetch their settings. A thermostat that gets no answer keeps its
    last settings and tries again a minute later.
  messages:
    - { after: 35s, from: Firmware team, text: "About a third of the registrations fail, but it comes and goes. Retrying helps most of the time." }
  hints:
    - Errors come in waves. Check what else changes at the same rhythm.
    - The term rises every few seconds. Check which node starts the elections.
    - The link of n3 goes up and down. Each time it returns, it has a higher term and takes the leader down.
  cause: >-
    The network cable of n3 had a loose contact. Whenever n3 lost the leader, it campaigned and raised its term. When the link came back, the
    higher term forced the leader to step down.
  remedy: Isolate or remove the unstable node. The other two are a majority. Turn PreVote on, then such a node can't disturb the others.
  steps:
    - { id: remedy-1, at: 30s, fault: partition, mode: drop, target: n3 }
  lesson: A node that comes and goes does more harm than one that is gone.
---
# resources/drills/08-coupons.yaml
faultline: 1
title: Twice the load, which the cluster can carry
cluster: { nodes: 5, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 50/s, keys: 300 }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: newsletter, at: 0s, fault: spike, rate: 2x }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Coupon codes
  level: 2
  brief: >-
    The web shop checks and redeems coupon codes here. A code must not be redeemed twice, so the shop rejects a coupon rather than guess.
    Marketing sends campaigns without telling anyone.
  messages:
    - { after: 20s, from: Marketing, text: "Our summer newsletter is out to 400,000 customers! Exciting!" }
    - { after: 60s, from: Shop team, text: "Traffic has doubled. Can you throttle the clients before the cluster falls over?" }
  hints:
    - Compare what clients send with what they get.
    - The request rate has doubled. Response times and errors have not changed.
    - The cluster carries the new load without effort.
  cause: A newsletter doubled the request rate. The cluster answered all requests as fast as before.
  remedy: Watch the response times, and leave the clients alone. Shedding load would reject customers for nothing.
  lesson: More load is not overload. Overload shows in response times and errors.
---
# resources/drills/09-bookings.yaml
faultline: 1
title: Timeouts shorter than the round trip, and a planned restart
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [250ms, 500ms] } }
blastRadius: { nodes: 3, allowQuorumLoss: true }
load: { rate: 50/s, keys: 200, client: { connectTimeout: 1s, readTimeout: 3s } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: detour-1, at: 0s, fault: latency, latency: 300ms, jitter: 20ms, target: "n1<->*" }
  - { id: detour-2, at: 0s, fault: latency, latency: 300ms, jitter: 20ms, target: "n2<->n3" }
  - { id: rollout, at: 8s, for: 6s, fault: rolling-restart, down: 500ms, pause: 1s, wait: none, target: all }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2500ms, check: value } }
drill:
  service: Seat bookings
  level: 2
  brief: >-
    Three sites run one node each. The booking system locks a seat here before it sells it, and waits up to 2.5 s for the lock.
    Without locks it stops selling.
  messages:
    - { after: 10s, from: Platform team, text: "Certificate rollout: we are restarting your nodes one after another, starting now. No impact expected." }
    - { after: 35s, from: Ticket office, text: "No seat can be booked. The website says \"try again later\" for every show." }
  hints:
    - All nodes run. Check whether one of them leads.
    - Nodes campaign again and again, and none wins. Compare the time that a vote takes with the time that a candidate waits.
    - A round trip takes 600 ms, and the election timeout is 250 to 500 ms. No election can succeed.
  cause: >-
    The traffic between the sites took a detour, and a round trip took 600 ms. Then the leader was lost, and no other
    could be elected: an election needs a round trip, and each candidate gave up after 250 to 500 ms.
  remedy: Raise the election timeout above the round trip. Ten times the round trip is the rule.
  steps:
    - { id: remedy-1, at: 35s, for: 40s, fault: timeouts, times: 3x, target: all }
  lesson: A cluster can live with a slow network for a long time, until it has to elect a leader.
---
# resources/drills/10-orders.yaml
faultline: 1
title: The leader can send but not receive
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms], requestTimeout: 1s, checkQuorum: false } }
load: { rate: 60/s, keys: 200, client: { connectTimeout: 500ms, readTimeout: 1500ms } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: deaf, at: 0s, fault: partition, mode: drop, target: "*->leader" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Order numbers
  level: 3
  brief: >-
    Every order gets its number here, and the accounting system checks that there is no gap. Shops can't sell without a number.
    The cluster runs an old configuration that nobody wants to touch.
  messages:
    - { after: 25s, from: Shop operations, text: "Tills in all stores show \"please wait\" when closing a sale. Queues are getting long." }
    - { after: 80s, from: Colleague on call, text: "There is a leader, and its term has not changed for days. So it can't be the cluster, can it?" }
  hints:
    - There is a leader, but check whether it still commits anything.
    - The followers hear the leader. Check whether the leader hears the followers.
    - Nothing from the followers arrives at the leader, and it does not step down by itself.
  cause: >-
    A half-failed switch port dropped everything that was sent to the leader. Its heartbeats still arrived, so no follower campaigned.
    With checkQuorum off, a leader without a majority keeps its role.
  remedy: Restart or isolate the leader, so that the others elect a new one. Turn checkQuorum on, then this heals by itself.
  steps:
    - { id: remedy-1, at: 30s, for: 10s, fault: restart, down: 0s, target: leader }
  lesson: A leader without followers that answer is no leader, whatever the status page says.
---
# resources/drills/11-maps.yaml
faultline: 1
title: All links become a little slower
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 60/s, keys: 100 }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: detour-1, at: 0s, fault: latency, latency: 25ms, target: "n1<->*" }
  - { id: detour-2, at: 0s, fault: latency, latency: 25ms, target: "n2<->n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Map tiles
  level: 3
  brief: >-
    The delivery app looks up here which map tiles are current. Drivers notice nothing as long as an answer takes less than half a second.
    Declare an incident only if they do.
  messages:
    - { after: 45s, from: Colleague on call, text: "P99 has gone through the roof, look at that graph! Shall we fail over before it gets worse?" }
  hints:
    - Check the unit on the axis of that graph, and the objective.
    - Round trips between all nodes have grown by the same amount at the same moment.
    - Requests take 50 ms longer, and the objective allows 500 ms. Nobody notices.
  cause: A network provider moved the traffic between the sites to a longer route. Each commit took 50 ms more, a tenth of what the objective allows.
  remedy: Do nothing to the cluster, and ask the network provider how long the detour will last.
  lesson: A graph that jumps is a reason to look, and the objective decides whether it is a reason to act.
---
# resources/drills/12-prices.yaml
faultline: 1
title: A dead follower distracts from the leader's slow disk
cluster: { nodes: 5, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 60/s, keys: 200, mix: { put: 60, get: 40 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: dead, at: 0s, fault: crash, target: follower }
  - { id: disk, at: 5s, fault: fsync-slow, delay: 700ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Price lists
  level: 3
  brief: >-
    Buyers in 30 countries change prices here all day, and the shops read them. A price that is saved too late means goods sold at a loss.
  messages:
    - { after: 20s, from: Colleague on call, text: "One node is down, that must be it. I can restart it if you like." }
    - { after: 50s, from: Purchasing, text: "Saving a price takes forever, sometimes it says \"timed out\". Should we stop for today?" }
  hints:
    - One of five nodes is down. Work out whether the others can do without it.
    - Four nodes are enough. Compare how long each of them needs to write to its disk.
    - The leader's disk is slow. The dead node has nothing to do with it.
  cause: >-
    One follower died, which a cluster of five does not notice. At almost the same time, the leader's disk became slow, and every write
    waited 700 ms for it.
  remedy: Transfer leadership to a node with a healthy disk. Restart the dead node afterwards.
  steps:
    - { id: remedy-1, at: 35s, for: 5s, fault: transfer, target: leader }
  lesson: The most visible problem is not always the one that hurts. Check whether it explains the symptom.
---
# resources/drills/13-audit.yaml
faultline: 1
title: Retries keep the cluster down after a short disturbance
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 1500ms], requestTimeout: 1600ms } }
load:
  rate: 30/s
  mix: { put: 100 }
  keys: 100
  valueSize: 7KiB
  client: { connectTimeout: 300ms, readTimeout: 1700ms, retry: { times: 1, wait: 100ms, maxWait: 1s } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: lines-1, phase: warmup, at: 0s, until: end, fault: bandwidth, rate: 300KB/s, target: "n1<->*" }
  - { id: lines-2, phase: warmup, at: 0s, until: end, fault: bandwidth, rate: 300KB/s, target: "n2<->n3" }
  - { id: blip, at: 0s, for: 10s, fault: latency, latency: 3s, path: client, stream: down, target: all }
  - { id: release, at: 2s, fault: retries, times: 6 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
drill:
  service: Audit log
  level: 3
  brief: >-
    Every service writes what it did to this log, by law. The lines between the nodes are leased and just wide enough. Services block when
    they can't write for a few minutes.
  messages:
    - { after: 20s, from: Network team, text: "We had a short problem with the load balancers, 10 seconds at most. It is solved." }
    - { after: 60s, from: Backend team, text: "Still nothing but timeouts here, although the network is fine again. By the way, we released a new client library today, it is much more robust." }
  hints:
    - The disturbance is over. Check what clients send now, compared with before.
    - Clients send each request several times. The lines between the nodes are full.
    - The new client library retries six times. These retries keep the lines full, and full lines cause more retries.
  cause: >-
    A short disturbance made responses late. The new client library then sent each request up to seven times, which was more than the lines between
    the nodes could carry. Responses stayed late, so clients kept retrying.
  remedy: Stop the retries until the queues are empty. Then allow them again with a budget of one retry for ten requests.
  steps:
    - { id: remedy-1, at: 35s, fault: retries, times: 0 }
  lesson: If an outage outlives its trigger, look for something that feeds it.
---
# resources/drills/14-calendar.yaml
faultline: 1
title: One node is dead, and the leader's disk is slow
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 60/s, keys: 200, mix: { put: 60, get: 40 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: dead, at: 0s, fault: crash, target: n3 }
  - { id: disk, at: 6s, fault: fsync-slow, delay: 700ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Doctors' appointments
  level: 4
  brief: >-
    Surgeries and patients book appointments here, around the clock. The reception desks see a spinning wheel when saving takes more than half a
    second, and they call at once.
  messages:
    - { after: 30s, from: Surgery in Kiel, text: "Saving an appointment takes ages. We are writing them on paper now." }
    - { after: 75s, from: Colleague on call, text: "I saw something like this last month. We moved the leader and it was fine." }
  hints:
    - There are two problems, and solving one of them is not enough.
    - A write needs two of three nodes. Check which two are left, and how fast each of them writes.
    - One node is dead, and the leader's disk is slow. Without the dead node, every majority includes the slow disk.
  cause: n3 died, and then the leader's disk became slow. Both remaining nodes had to confirm each write, so moving the leader alone changed nothing.
  remedy: Restart the dead node, then transfer leadership away from the slow disk. In this order, two healthy nodes form the majority.
  steps:
    - { id: remedy-1, at: 30s, for: 5s, fault: restart, down: 0s, target: n3 }
    - { id: remedy-2, at: 36s, for: 5s, fault: transfer, target: leader }
  lesson: Before you repair a node, work out which majority is left and whether it is healthy.
---
# resources/drills/15-parcels.yaml
faultline: 1
title: Two nodes are dead, and a third one is cut off
cluster: { nodes: 5, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms], requestTimeout: 1s } }
blastRadius: { nodes: 5, allowQuorumLoss: true }
load: { rate: 60/s, keys: 200, client: { connectTimeout: 500ms, readTimeout: 1500ms } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: power, at: 0s, fault: crash, target: "n4, n5" }
  - { id: switch, at: 3s, fault: partition, mode: drop, target: n3 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Parcel tracking
  level: 4
  brief: >-
    Sorting centres record where each parcel is. A conveyor stops when it can't record a parcel, and 300 people wait. Customers look up their
    parcels in the same cluster.
  messages:
    - { after: 15s, from: Sorting centre Hanover, text: "All belts have stopped. How long will this take? I have 40 lorries at the gate." }
    - { after: 45s, from: Network team, text: "A switch in hall 2 is dead, we are replacing it. Give us half an hour." }
  hints:
    - Five nodes need three that reach each other. Count them.
    - Two nodes do not run, and a third one runs but reaches nobody. Only one of these problems can be solved from here.
    - Restart n4 or n5. n3 stays cut off until the switch is replaced, and is not needed.
  cause: A power failure stopped n4 and n5, and a dead switch cut off n3. Two of five nodes were left, which is no majority.
  remedy: Restart one of the dead nodes, which completes the majority. Restart the other one too, to be able to lose a node again.
  steps:
    - { id: remedy-1, at: 30s, for: 5s, fault: restart, down: 0s, target: n4 }
    - { id: remedy-2, at: 36s, for: 5s, fault: restart, down: 0s, target: n5 }
  lesson: With several failures at once, repair first what takes least time and restores the majority.
---
# resources/drills/16-vouchers.yaml
faultline: 1
title: Clients stay with a primary that is cut off
cluster: { system: valkey-sentinel, nodes: 3, settings: { downAfter: 5s, minReplicas: 0 } }
load: { rate: 60/s, keys: 200, client: { connectTimeout: 500ms, readTimeout: 3s } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: port, at: 0s, fault: partition, mode: drop, target: n1 }
  - { id: port-clients, at: 0s, fault: latency, latency: 700ms, path: client, target: n1 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Gift vouchers
  level: 2
  brief: >-
    The shops look vouchers up here, and store what is left on them. The data is in Valkey. Sentinel makes another node the primary when the
    old one is down.
  messages:
    - { after: 20s, from: Shop in Leeds, text: "Every voucher takes a second or more. There is a queue at the till." }
    - { after: 45s, from: Colleague on call, text: "Sentinel has promoted a new primary, and that one is bored. So it can't be Valkey." }
  hints:
    - Ask each node who is the primary.
    - Two nodes take writes. Look which of them the clients use.
    - The old primary reaches no other node, and clients reach it slowly. They won't leave it as long as it answers.
  cause: A damaged switch port cut the primary off from the other nodes, and delayed its clients. Sentinel promoted another node, but the clients stayed with the old one, and what they wrote there is lost.
  remedy: Restart or isolate the old primary, so that its clients look for the new one.
  steps:
    - { id: remedy-1, at: 30s, for: 10s, fault: restart, down: 0s, target: n1 }
  lesson: A failover is complete when the clients have moved. With min-replicas-to-write, a primary without replicas sends them away itself.
---
# resources/drills/17-tea-shop.yaml
faultline: 1
title: The cache is gone, and its misses overload the stock service
cluster: { system: shop, settings: { coalesce: false } }
load: { rate: 70/s, mix: { browse: 85, order: 10, view: 5 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: cache, at: 0s, fault: crash, target: cache }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: Tea shop
  level: 1
  brief: >-
    Customers browse products, order them, and view their orders. The runbook calls the cache optional: without it,
    stock reads the prices from its database.
  messages:
    - { after: 12s, from: Customer support, text: "Product pages load for seconds, and then they show an error. Nobody can order." }
    - { after: 30s, from: Colleague on call, text: "The cache can wait, it is optional. Stock is the slow one. Shall we restart stock?" }
  hints:
    - Follow the slow calls from the gateway to the right, and find the last service that is slow.
    - Stock gets as many calls as before. Read its log, and find out what each of them costs now.
    - The cache is down. Every read goes to a database that serves only 50 queries a second.
  cause: >-
    The cache crashed. Stock then sent 66 queries a second to a database that serves 50, so its queue grew without end.
    Orders failed too, because they need the same database.
  remedy: >-
    Restart the cache. Shedding load helps until it is back. A restart of stock only empties a queue that fills again.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: cache }
  lesson: >-
    A cache is optional only if the database can carry the whole load. Let misses for the same key share one query.
---
# resources/drills/18-checkout.yaml
faultline: 1
title: A frozen replica of payments takes all workers of orders
cluster: { system: shop, settings: { payReplicas: 2, payKeepAlive: false, payTimeout: 0s, workers: 10 } }
load: { rate: 40/s, mix: { browse: 40, order: 20, view: 40 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: frozen, at: 0s, fault: pause, target: 1 of payments }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: Checkout
  level: 3
  brief: >-
    Orders reserves the item, has it charged by one of two replicas of payments, and stores the order. Viewing an order
    needs no other service.
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they can neither order nor see their orders." }
    - { after: 30s, from: Payments team, text: "It is not us: both of our processes run, and we log no errors. Even viewing an order fails, and that never calls us." }
  hints:
    - Orders hardly calls its dependencies any more. Work out what its workers are doing.
    - A process that runs does not have to answer. Ask each replica behind orders for its status.
    - One replica of payments is frozen. Orders has no timeout, so each call to it keeps a worker for ever.
  cause: >-
    One replica of payments froze, but its port still accepted connections. Orders waits for payments without a timeout,
    so every second charge kept a worker. Within seconds all ten were taken, and viewing an order failed too.
  remedy: >-
    Restart or isolate the frozen replica. That closes its connections and frees the workers. A restart of orders helps
    only for seconds.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: same as frozen }
  lesson: >-
    The service that looks broken may only be waiting. Give every call a timeout, and a slow dependency workers of its
    own.
---
# resources/drills/19-bookshop-1.yaml
faultline: 1
title: A release of orders breaks every order without a coupon
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: release, at: 0s, fault: deploy, target: orders, settings: { ordersVersion: "4.0" } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 1"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 26h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 3h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { fault: release, by: Orders team, text: "Support coupons" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 35s, from: Orders team, text: "Our tests were green. Give us half an hour, and we will look for the bug." }
  hints:
    - Find the request that fails, and read the log of the last service that it reaches.
    - Compare the time of the first error with the recent changes.
    - The errors began with version 4.0 of orders.
  cause: >-
    Version 4.0 of orders expected a coupon in each order. No customer had one, so every order failed.
  remedy: >-
    Roll back the release. A restart starts the same code again.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { ordersVersion: "3.8" } }
  lesson: >-
    Ask first what has changed. Roll back, and look for the bug afterwards.
---
# resources/drills/20-bookshop-2.yaml
faultline: 1
title: A campaign brings more readers than catalog can serve
cluster: { system: bookshop, settings: { mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 70, order: 20, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: campaign, at: 0s, fault: spike, rate: 3x }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 2"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 50h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 5h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 12m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "The pages of our books take seconds to load, or they show an error." }
    - { after: 30s, from: Head of sales, text: "This is the best hour of our year. Please don't turn customers away!" }
  hints:
    - Compare the rate of requests with the start of the drill.
    - Find the service that is slow while its own calls are fast, and ask it for its status.
    - All replicas of catalog are busy, and there are spare ones.
  cause: >-
    A campaign tripled the requests. Three replicas of catalog render 50 pages a second, and readers asked for 63.
  answers:
    - { cause: overload, at: catalog }
  remedy: >-
    Add replicas to catalog. Shedding load helps too, but it turns customers away.
  steps:
    - { id: remedy-1, at: 25s, fault: scale, target: catalog, to: 6 }
  lesson: >-
    When nothing is broken and demand is real, add capacity where the queue is.
---
# resources/drills/21-bookshop-3.yaml
faultline: 1
title: Every page waits for recommendations that it doesn't need
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, fault: latency, latency: 1500ms, target: recommender->catalog }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 3"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 30h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 4h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 40m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers say that the shop is very slow today." }
    - { after: 30s, from: Colleague on call, text: "Catalog is the slow one. Shall we give it more replicas?" }
  hints:
    - Follow the slow calls from the gateway to the right, and find the last service that is slow.
    - The renderers of catalog are idle. Work out what it waits for, and whether it needs that.
    - The link to the recommender is slow, and recommendations are a feature that has a switch.
  cause: >-
    The answers of the recommender took 1.5 s on their way. Catalog waited for them on every page, although a page is
    complete without them.
  remedy: >-
    Switch recommendations off. More replicas of catalog would only wait too.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: catalog, settings: { recommendations: false } }
  lesson: >-
    Give up a feature to save the service. An optional call needs a short timeout, and a switch.
---
# resources/drills/22-bookshop-4.yaml
faultline: 1
title: A harmless release makes people nervous
cluster: { system: bookshop, settings: { ordersVersion: "3.9", mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: release, at: 0s, fault: deploy, target: catalog, settings: { catalogVersion: "7.3" } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 4"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 28h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 2h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { fault: release, by: Catalog team, text: "Sort the reviews by date" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Head of sales, text: "A friend of mine says that the shop feels slow. Did you deploy something? Roll it back!" }
    - { after: 40s, from: Colleague on call, text: "The log shows that processes of catalog have ended. Should we declare an incident?" }
  hints:
    - Compare what users get now with the start of the drill.
    - The replicas of catalog restarted one after the other, as they do in every release.
    - Nothing is wrong.
  cause: >-
    Catalog was released, one replica after the other. Its pages were as fast as before.
  remedy: >-
    Check the graphs, answer the question, and do nothing.
  lesson: >-
    A change and a complaint are not yet an incident. Look at what users get before you act.
---
# resources/drills/23-bookshop-5.yaml
faultline: 1
title: A canary of catalog fails a third of the pages
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 80, order: 14, view: 6 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: canary, at: 0s, fault: deploy, target: 1 of catalog, settings: { catalogVersion: "7.4" } }
  - { id: receipts, at: 4s, fault: deploy, target: mailer, settings: { mailTemplate: illustrated } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 5"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 75h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 6h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { fault: canary, by: Catalog team, text: "Show the covers of books" }
    - { fault: receipts, by: Marketing, text: "Receipts with pictures of the covers" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Pages sometimes show an error. After a reload, they usually work." }
    - { after: 30s, from: Colleague on call, text: "I asked catalog1 to catalog3 for their health, and all are fine. Marketing deployed last." }
  hints:
    - Work out which share of the pages fails, and what that share could stand for.
    - Compare the status and the logs of the replicas of catalog.
    - One replica runs version 7.4.
  cause: >-
    One of three replicas of catalog got version 7.4, which failed every page. Its health check stayed green.
  remedy: >-
    Roll back the canary, or isolate its replica.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: same as canary, settings: { catalogVersion: "7.3" } }
  lesson: >-
    When a steady share of requests fails, compare the replicas. The newest change is not always the guilty one.
---
# resources/drills/24-bookshop-6.yaml
faultline: 1
title: A replica of catalog dies, and the others take its pages
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 45, order: 35, view: 20 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: host, at: 0s, fault: crash, target: 1 of catalog }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 6"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 20h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 7h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 25m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Platform team, text: "One of your machines has just failed. We will replace it tomorrow." }
    - { after: 40s, from: Colleague on call, text: "Catalog was released less than an hour ago. Shall we roll it back, to be safe?" }
  hints:
    - Compare what users get now with the start of the drill.
    - Two replicas of catalog render 33 pages a second. Compare that with what readers ask for.
    - Users notice nothing.
  cause: >-
    One of three replicas of catalog died. The other two had the capacity for its pages.
  remedy: >-
    Declare no incident. Start the replica again, or write a ticket for it.
  lesson: >-
    Know how much spare capacity your replicas have. Then you can tell a ticket from an incident.
---
# resources/drills/25-bookshop-7.yaml
faultline: 1
title: The mailer waits for ever on a dead connection
cluster: { system: bookshop, settings: { mailTemplate: illustrated, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: firewall, at: 0s, for: 2s, fault: dead-connections, target: mailer->db }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 7"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 27h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 3h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 15m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Several customers have paid, but they have no receipt yet." }
    - { after: 35s, from: Colleague on call, text: "All graphs are green, and every process runs. Their spam filters, perhaps?" }
  hints:
    - Receipts are not a part of any request. Find out who sends them.
    - Read the log of the mailer, and ask db for its status twice.
    - The mailer runs, but has stopped calling db, and the unmailed orders pile up.
  cause: >-
    A firewall forgot the mailer's connection to db. The mailer has no timeout, so it waited for ever. No request
    failed, so nobody was paged.
  answers:
    - { cause: stuck-worker, at: mailer }
  remedy: >-
    Restart the mailer. It opens a new connection, and works off its backlog.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: mailer }
  lesson: >-
    A running worker can still be stuck. Alert on the age of the oldest job.
---
# resources/drills/26-bookshop-8.yaml
faultline: 1
title: A timeout that was shortened days ago meets a slow day
cluster: { system: bookshop, settings: { stockTimeout: 200ms, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: detour, at: 0s, fault: latency, latency: 350ms, target: stock->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 8"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 74h, service: orders, by: Orders team, text: "Fail fast when a dependency hangs", was: { stockTimeout: 2s } }
    - { ago: 22h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 2h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 6m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 30s, from: Platform team, text: "A switch has failed, so some traffic takes a detour until tonight. Nothing is lost, it is only a little slower." }
  hints:
    - Read the log of orders, and look at how long its calls take before they fail.
    - Stock is healthy, and users would wait for a second. Find out why orders doesn't.
    - Orders gives up on stock after 200 ms. It used to wait for 2 s.
  cause: >-
    The answers of stock took 350 ms on a detour. That would have harmed nobody, but three days earlier, the timeout
    of orders had been cut to 200 ms.
  answers:
    - { cause: bad-change, at: orders }
    - { cause: no-answer, at: stock }
  remedy: >-
    Raise stockTimeout, or roll back the change of three days ago.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { stockTimeout: 2s } }
  lesson: >-
    A change can go unnoticed for days. Choose a timeout by what users can wait for, not by a good day's latency.
---
# resources/drills/27-bookshop-9.yaml
faultline: 1
title: Stock fails over, and orders stays with the former primary
cluster: { system: bookshop, settings: { ordersVersion: "3.9" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: reboot, at: 0s, for: 6s, fault: crash, target: stock1 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 9"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 45h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 9h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 30m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 30s, from: Platform team, text: "The machine of stock1 rebooted. The failover worked, and both replicas are healthy again. Shall we restart stock1 once more?" }
  hints:
    - Read the error that orders gets.
    - Ask both replicas of stock for their status, and then orders.
    - The primary is now stock2, but orders still writes to stock1.
  cause: >-
    While stock1 rebooted, stock2 became the primary. Orders looks for the primary only when it starts, so it kept
    writing to a read-only replica.
  answers:
    - { cause: stuck-clients, at: orders }
    - { cause: stuck-clients, at: stock }
    - { cause: stuck-clients, at: stock1 }
  remedy: >-
    Restart orders, so that it finds the new primary. A restart of stock changes nothing.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: orders }
  lesson: >-
    The service that reports the error may be right. Test a failover together with its clients.
---
# resources/drills/28-bookshop-10.yaml
faultline: 1
title: Each failed report to the recommender leaks a database connection
cluster: { system: bookshop, settings: { ordersVersion: "3.9", mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: errors, at: 0s, fault: http-error, status: 503, share: 40%, target: orders->recommender }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 10"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 29h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 4h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 20m, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Customers can browse, but they can neither order nor see their orders." }
    - { after: 32s, from: Colleague on call, text: "Orders complains about the database, which got an index today. Shall we restart db, or allow more connections?" }
  hints:
    - Ask orders and db for their status. Do they agree on how busy the database is?
    - Connections are in use, but no queries run. Read what orders logged before its pool was empty.
    - Since version 3.9, each purchase that can't be reported costs a connection.
  cause: >-
    The recommender refused some reports of purchases. Version 3.9 of orders then never gave its database connection
    back, so all ten were gone within seconds.
  answers:
    - { cause: exhausted-pool, at: orders }
    - { cause: bad-change, at: orders }
  remedy: >-
    Roll back orders to 3.8. A restart or a larger pool only buys time.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { ordersVersion: "3.8" } }
  lesson: >-
    An empty pool in front of an idle database is a leak. Leaks hide in the code for errors, which seldom runs.
---
# resources/drills/29-bookshop-11.yaml
faultline: 1
title: Retries keep catalog overloaded after a short rush
cluster: { system: bookshop, settings: { catalogRetries: 3, catalogTimeout: 800ms, mailTemplate: illustrated, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 70, order: 20, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: rush, at: 0s, for: 6s, fault: spike, rate: 3x }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 11"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 52h, service: gateway, by: Platform team, text: "Hide short blips from readers", was: { catalogRetries: 0, catalogTimeout: 2s } }
    - { ago: 8h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 35m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "The pages of our books take seconds to load, or they show an error." }
    - { after: 32s, from: Marketing, text: "Our newsletter caused a rush, but that was over after a few seconds. It can't be us." }
  hints:
    - Compare the requests of users with the calls that catalog gets.
    - Users send no more than before, and they don't retry. Read the log of the gateway.
    - The gateway requests each page four times, and catalog renders pages that nobody waits for.
  cause: >-
    A rush of 6 s filled the queues of catalog. From then on, every call timed out or was refused, and was sent three
    more times, which kept the queues full.
  answers:
    - { cause: retry-storm, at: catalog }
    - { cause: retry-storm, at: gateway }
    - { cause: metastable, at: catalog }
  remedy: >-
    Set catalogRetries to 0. More replicas work too. Stopping the retries of users doesn't help, because the gateway
    makes its own.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: gateway, settings: { catalogRetries: 0 } }
  lesson: >-
    An overload can outlast its cause. Limit retries to a small share of all calls.
---
# resources/drills/30-bookshop-12.yaml
faultline: 1
title: Payments is slow for a while, and idempotency keys prevent double charges
cluster: { system: bookshop, settings: { idempotencyKeys: true, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, for: 60s, fault: latency, latency: 2500ms, target: payments->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 12"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 70h, service: orders, by: Orders team, text: "Send a key with each charge", was: { idempotencyKeys: false } }
    - { ago: 5h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 10m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Payments team, text: "You are sending us three times as many charges as usual. Did orders change lately? Please check, and roll back if need be." }
  hints:
    - Compare what users get now with the start of the drill.
    - Read what payments does with a charge that it gets again.
    - No customer waits for a charge, and none is charged twice.
  cause: >-
    For a minute, the answers of payments came too late, so orders sent each charge three times. As long as they had
    their keys, payments recognized them, and charged once.
  answers:
    - { cause: latency, at: payments }
    - { cause: no-answer, at: payments }
  remedy: >-
    Check that nobody is charged twice, and wait. Without the keys, as after a rollback of their change, every order
    is charged three times.
  lesson: >-
    A red link doesn't always harm users. A rollback is a change too, so find out what it takes away.
---
# resources/drills/31-bookshop-13.yaml
faultline: 1
title: An empty cache can't fill, because every query times out
cluster: { system: bookshop }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: patch, at: 0s, for: 3s, fault: restart, down: 0s, target: cache }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 13"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 31h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 3h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 18m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Nothing works: no pages, and hardly any orders." }
    - { after: 32s, from: Colleague on call, text: "The database is overloaded, and it got an index today. The cache is up and answers at once. Shall we restart db?" }
  hints:
    - Find out who sends db more calls than before, and why.
    - Ask catalog for its status twice, and compare the hits with the misses. Then look at which query is slow.
    - The cache is empty, and only a query that ends in time can fill it. Reviews make the query expensive.
  cause: >-
    The cache restarted and was empty. Db answers ten queries with reviews a second, and got 18. Each answer came
    after catalog had given up, so the cache stayed empty.
  answers:
    - { cause: cold-cache, at: cache }
    - { cause: cold-cache, at: catalog }
  remedy: >-
    Switch reviews off until the cache is warm, or raise dbTimeout. A restart of the cache loses the little that it
    has.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: catalog, settings: { reviews: false } }
  lesson: >-
    A cache that is up can still be empty. Know how you would fill it while the traffic goes on.
---
# resources/drills/32-bookshop-14.yaml
faultline: 1
title: Customers are charged three times behind green graphs
cluster: { system: bookshop, settings: { mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 130s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, fault: latency, latency: 2500ms, target: payments->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 14"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 49h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 6h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 14m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Two customers say that we took more money than their books cost." }
    - { after: 35s, from: Colleague on call, text: "Nobody was paged, and every request is good. Payments got a new certificate today, so I would roll that back." }
  hints:
    - Compare the rate of orders with the calls that payments gets.
    - Read the logs of orders and payments, and search for the id of one order.
    - Orders gives up on a charge that has been made, and sends it again without a key.
  cause: >-
    The answers of payments took 2.5 s. Orders gave up after 2 s and tried twice more, and each attempt was charged.
    Customers had their confirmation at once, so every graph stayed green.
  answers:
    - { cause: duplicates, at: payments }
    - { cause: duplicates, at: orders }
    - { cause: no-answer, at: payments }
  remedy: >-
    Switch idempotencyKeys on. A longer payTimeout or no retries also stop it. Then refund the customers.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { idempotencyKeys: true } }
  lesson: >-
    A timeout doesn't mean that nothing has happened. Retry a write only with an idempotency key.
---
# resources/plans/adaptive-timers.yaml
# The latency of the leader's links grows in three steps to 380 ms one way. Election timeouts follow the measured round trips, so
# no follower campaigns against a healthy leader.
# With `timers: fixed` the last step causes an election: no heartbeat arrives for 300 ms, and followers wait only 150 to 300 ms.
faultline: 1
title: Timers that follow the network
hypothesis: Election timeouts grow with the latency of the leader's links, so no election is triggered.
seed: 42
cluster:
  nodes: 5
  raft: { timers: { adaptive: { floor: 150ms, ceiling: 2s } }, requestTimeout: 3s }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 100, client: { readTimeout: 4s } }
phases: { warmup: 3s, baseline: 7s, faults: 18s, recovery: 10s }
timeline:
  - { id: slow-1, at: 1s, for: 16s, fault: latency, latency: 20ms, jitter: 5ms, target: "leader->*" }
  - { id: slow-2, at: 4s, for: 12s, fault: latency, latency: 60ms, jitter: 5ms, target: "leader->*" }
  - { id: slow-3, at: 7s, for: 8s, fault: latency, latency: 300ms, jitter: 10ms, target: "leader->*" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s, check: value } }
expect:
  - { metric: elections, is: "== 0" }
  - { metric: availability, is: ">= 99%" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/etcd-leader-crash.yaml
# The sample experiment on real etcd members: the leader's process is killed under load and restarted 5 s later.
# The first run downloads etcd if it is not installed.
faultline: 1
title: Leader crash on real etcd
hypothesis: Writes come back within 2 s of a leader crash, and nothing acknowledged is lost.
seed: 42
cluster:
  system: etcd
  nodes: 3
  raft: { heartbeat: 30ms, electionTimeout: [150ms, 300ms] }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 3s, baseline: 5s, faults: 12s, recovery: 10s }
timeline:
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 95%" }
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/gate.yaml
# A leader crash in 14 s, short enough to run several times for each pull request.
faultline: 1
title: Leader crash, gate
hypothesis: Writes come back within 1 s of a leader crash, and nothing acknowledged is lost.
seed: 1
cluster: { nodes: 3 }
load: { rate: 100/s }
phases: { warmup: 1s, baseline: 3s, faults: 3s, recovery: 7s }
timeline:
  - { id: crash-1, at: 500ms, for: 1500ms, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 95%" }
  - { metric: recovery, fault: crash-1, is: "<= 1s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/leader-crash.yaml
# The leader's process is killed under load and restarted 5 s later.
# It shows how long the cluster needs to elect a new leader, what clients notice meanwhile,
# and that no acknowledged write is lost.
faultline: 1
title: Leader crash under load
hypothesis: Writes come back within 2 s of a leader crash, and nothing acknowledged is lost.
seed: 42
cluster:
  nodes: 5
  raft: { heartbeat: 50ms, electionTimeout: [150ms, 300ms], preVote: true, checkQuorum: true, reads: linearizable, requestTimeout: 2s }
  network: { latency: 0ms, jitter: 0ms }
blastRadius: { nodes: 2, allowQuorumLoss: false }
load:
  rate: 200/s
  arrivals: poisson
  mix: { put: 50, get: 50 }
  keys: 100
  valueSize: 128B
  client: { connectTimeout: 1s, readTimeout: 3s }
phases: { warmup: 5s, baseline: 10s, faults: 30s, recovery: 15s }
timeline:
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 95%" }
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 20s", then: stop }
---
# resources/plans/leader-isolated-drop.yaml
# The leader is cut off from all other nodes for 6 s, but its clients still reach it.
# Packets are dropped in both directions, and the connections close when the partition ends.
# The leader acknowledges nothing without a quorum, the other nodes elect a new leader,
# and after the partition the old leader discards its unacknowledged entries.
faultline: 1
title: Leader isolated (drop)
hypothesis: An isolated leader whose packets are dropped is replaced within 2 s, and no acknowledged write is lost.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 10s }
timeline:
  - { id: cut-1, at: 2s, for: 6s, fault: partition, mode: drop, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 85%" }
  - { metric: recovery, fault: cut-1, is: "<= 5s" }
  - { metric: leaderless.longest, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 15s", then: stop }
---
# resources/plans/leader-isolated-refuse.yaml
# The leader is cut off from all other nodes for 6 s, but its clients still reach it.
# Its connections to other nodes are closed and refused, which looks like a crash to them.
# The leader acknowledges nothing without a quorum, the other nodes elect a new leader,
# and after the partition the old leader discards its unacknowledged entries.
faultline: 1
title: Leader isolated (refuse)
hypothesis: An isolated leader whose connections are refused is replaced within 2 s, and no acknowledged write is lost.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 10s }
timeline:
  - { id: cut-1, at: 2s, for: 6s, fault: partition, mode: refuse, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 85%" }
  - { metric: recovery, fault: cut-1, is: "<= 5s" }
  - { metric: leaderless.longest, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 15s", then: stop }
---
# resources/plans/leader-isolated-stall.yaml
# The leader is cut off from all other nodes for 6 s, but its clients still reach it.
# Traffic waits in both directions and arrives when the partition ends.
# The leader acknowledges nothing without a quorum, the other nodes elect a new leader,
# and after the partition the old leader discards its unacknowledged entries.
faultline: 1
title: Leader isolated (stall)
hypothesis: An isolated leader whose connections stall is replaced within 2 s, and no acknowledged write is lost.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 10s }
timeline:
  - { id: cut-1, at: 2s, for: 6s, fault: partition, mode: stall, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 85%" }
  - { metric: recovery, fault: cut-1, is: "<= 5s" }
  - { metric: leaderless.longest, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 15s", then: stop }
---
# resources/plans/leader-pause.yaml
# The leader's process is paused for 4 s with its connections open, as in a long garbage collection.
# The other nodes elect a new leader. When the old one resumes, it does not know what it missed,
# but it serves no stale read and loses no write.
faultline: 1
title: Leader pause under load
hypothesis: A leader that is paused for 4 s is replaced within 2 s and does no harm when it resumes.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 10s }
timeline:
  - { id: pause-1, at: 2s, for: 4s, fault: pause, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 85%" }
  - { metric: recovery, fault: pause-1, is: "<= 5s" }
  - { metric: leaderless.longest, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 15s", then: stop }
---
# resources/plans/quick.yaml
# The sample: a leader crash in 19 s, for a first look. It is too short for tail latencies; leader-crash.yaml measures them.
faultline: 1
title: Leader crash, quick
hypothesis: Writes come back within 2 s of a leader crash.
seed: 7
cluster: { nodes: 5 }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 2s, baseline: 3s, faults: 6s, recovery: 8s }
timeline:
  - { id: crash-1, at: 1s, for: 3s, fault: crash, target: leader }
slos:
  - name: availability
    objective: 95%                      # of so few requests, one election alone costs more than 1 %
    good: { outcome: ok, within: 500ms }
    alerts: [{ burn: 3x, long: 1s, short: 300ms, severity: page }]   # the default ones need more than 17 s
expect:
  - { metric: availability, is: ">= 80%" }
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/scale-with-the-load.yaml
faultline: 1
title: Replicas follow a peak of fifteen times the usual load
hypothesis: When requests queue, more replicas start in time, and latency stays below 300 ms.
cluster:
  system: api-behind-haproxy
  nodes: [{ id: n1 }, { id: n2 }, { id: lb, support: true }]
  settings: { maxconn: 2, checkEvery: 500ms, fall: 2, prepare: 0s }
load: { rate: 20/s, mix: { put: 100 } }
phases: { warmup: 1s, baseline: 4s, faults: 23s, recovery: 7s }
timeline:
  - { id: peak-1, at: 1s, for: 18s, fault: ramp, to: 300/s }
  - { id: scale-1, when: "in_flight > 6", for: 15s, fault: scale, to: 5 }
expect:
  - { metric: latency.p99, fault: peak-1, during: fault, is: "<= 300ms" }
variants:
  cold: { cluster.settings.prepare: 10s }        # a new replica loads its data first
  warm: { cluster.settings.prepare: 0s }         # it starts with its data
---
# resources/plans/slow-leader-links.yaml
# Everything that the leader sends to other nodes arrives 40 ± 10 ms late, one way, for 10 s.
# Latency well below the election timeout delays every request but causes no election.
faultline: 1
title: Slow links of the leader
hypothesis: 40 ms of latency on the leader's links slows requests down but triggers no election.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 15s, recovery: 10s }
timeline:
  - { id: slow-1, at: 2s, for: 10s, fault: latency, latency: 40ms, jitter: 10ms, target: "leader->*" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: latency.p99, phase: faults, is: "<= 300ms" }
  - { metric: elections, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/steady.yaml
# No faults: a healthy cluster on this machine, as a baseline for other plans. There should be no alerts, no elections and
# almost no failed requests.
faultline: 1
title: Steady, no fault
hypothesis: Without faults, the objective is met, no leader is replaced and no write is lost.
seed: 42
cluster: { nodes: 5 }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100 }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 10s }
slos:
  - { name: availability, objective: 99.9%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: slo, slo: availability, is: "met" }
  - { metric: elections, is: "== 0" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/plans/tour.yaml
# Faults of several families, some of them at the same time, to show how each appears in Live and in the result.
faultline: 1
title: A tour of the faults
hypothesis: A cluster in two zones keeps serving while single nodes and links have faults.
seed: 11
cluster:
  nodes:
    - { id: n1, zone: north }
    - { id: n2, zone: north }
    - { id: n3, zone: south }
    - { id: n4, zone: south }
    - { id: n5, zone: south }
blastRadius: { nodes: 2 }
load:
  rate: 60/s
phases: { warmup: 2s, baseline: 4s, faults: 14s, recovery: 8s }
timeline:
  - { id: slow-link, at: 1s, for: 6s, fault: latency, target: n1->n3, latency: 80ms }
  - { id: lossy, at: 1s, for: 6s, fault: loss, target: n4->n2, share: 10% }
  - { id: slow-disk, at: 1s, for: 6s, fault: fsync-slow, target: n5, delay: 40ms }
  - { id: wrong-clock, at: 1s, for: 6s, fault: clock-step, target: n2, step: 5s }
  - { id: busy-loop, at: 1s, for: 6s, fault: loop-stall, target: n4, stall: 60ms }
  - { id: crash-1, at: 8s, for: 3s, fault: crash, target: follower }
  - { id: hand-over, at: 12s, for: 1s, fault: transfer, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 5s" }
  - { metric: linearizable, is: "ok" }
  - { metric: lost_writes, is: "== 0" }
---
# resources/scenarios/01-partial-partition/plan.yaml
faultline: 1
title: Half-failed switch
hypothesis: A node that cannot hear the leader does not disturb the cluster.
seed: 42
cluster:
  nodes: [{ id: n1, priority: 50 }, { id: n2, priority: 50 }, { id: n3 }]
  raft: { preVote: true, checkQuorum: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 15s, recovery: 8s }
timeline:
  - { id: switch-1, at: 1s, for: 12s, fault: partition, mode: drop, target: "n1<->n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: elections, phase: faults, is: "<= 1" }
  - { metric: availability, is: ">= 97%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # n1 does not receive the leader's heartbeats, so it campaigns again and again, each time with a higher term.
  # n2 hears both. It follows the higher term, and the leader that all other nodes hear has to step down.
  bad: { cluster.raft.preVote: false, cluster.raft.checkQuorum: false }
  # n1 asks for pre-votes before it campaigns. n2 still hears a leader and refuses.
  good: {}
---
# resources/scenarios/02-minority-leader/plan.yaml
faultline: 1
title: Leader in the minority
hypothesis: Clients of a leader without a majority find the new leader within 3 s.
seed: 42
cluster:
  nodes: 5
  raft: { checkQuorum: true, requestTimeout: 5s }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50, client: { readTimeout: 6s } }
phases: { warmup: 3s, baseline: 5s, faults: 23s, recovery: 10s }
timeline:
  - { id: split-1, at: 1s, for: 20s, fault: partition, mode: drop, target: minority }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 3s" }
  - { metric: recovery, fault: split-1, is: "<= 3s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The leader in the minority keeps its role. Its requests wait until their deadline and end with an unknown outcome,
  # although the majority has elected another leader that could answer them.
  bad: { cluster.raft.checkQuorum: false }
  # A leader that does not hear from a majority steps down within two election timeouts. Its clients then find the new one.
  good: {}
---
# resources/scenarios/05-slow-disk-of-the-leader/plan.yaml
faultline: 1
title: Slow disk on the leader
hypothesis: When syncs of one disk take up to 1.5 s, no more than one request in a hundred is slow.
seed: 42
cluster:
  nodes: 3
  raft: { electionTimeout: [2s, 4s], requestTimeout: 6s }
# A leader that hands over its role gives up the writes that wait for its disk, so clients have to repeat them.
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50, client: { readTimeout: 7s, retry: { times: 2 } } }
phases: { warmup: 3s, baseline: 5s, faults: 14s, recovery: 14s }
timeline:
  - { id: disk-1, at: 1s, for: 12s, fault: fsync-slow, delay: 10ms, grow: 125ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: latency.p99, phase: faults, is: "<= 1s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Nobody intervenes. Heartbeats arrive in time, so the leader keeps its role, and every write waits for its slow disk.
  bad: {}
  # After three seconds the operator moves leadership to another node. A follower with a slow disk delays no writes
  # as long as the other nodes form a fast majority.
  good:
    timeline[1]: { id: move-1, at: 4s, for: 2s, fault: transfer, target: leader }
---
# resources/scenarios/06-stale-reads/plan.yaml
faultline: 1
title: Reads from a deposed leader
hypothesis: A read returns every write that was acknowledged before it.
seed: 42
cluster:
  nodes: [{ id: n1 }, { id: n2, priority: 20 }, { id: n3, priority: 20 }, { id: n4, priority: 20 }, { id: n5, priority: 80 }]
  raft: { reads: linearizable, requestTimeout: 500ms }
load: { rate: 100/s, mix: { put: 15, get: 85 }, keys: 10, client: { readTimeout: 1s } }
phases: { warmup: 3s, baseline: 5s, faults: 13s, recovery: 8s }
timeline:
  - { id: cut-1, at: 1s, for: 10s, fault: partition, mode: drop, target: n1 }
  - { id: crash-1, at: 6s, for: 3s, fault: crash, target: n5 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: linearizable, is: "ok" }
  - { metric: lost_writes, is: "== 0" }
variants:
  # Every node answers reads from its own data. n1 leads, is cut off, and n5 is elected and accepts writes. When n5 crashes,
  # clients reach n1 first, and it returns values that are five seconds old.
  bad: { cluster.raft.reads: local }
  # Before a leader answers a read, it confirms with a majority that it still leads (ReadIndex). n1 has no majority and rejects the read.
  good: {}
---
# resources/scenarios/07-leader-hears-nobody/plan.yaml
faultline: 1
title: Leader that can send but not receive
hypothesis: When the leader can send but not receive, writes stop for less than 3 s.
seed: 42
cluster:
  nodes: 3
  raft: { checkQuorum: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 2s, baseline: 3s, faults: 10s, recovery: 8s }
timeline:
  - { id: deaf-1, at: 1s, for: 8s, fault: partition, mode: drop, target: "*->leader" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 3s" }
  - { metric: recovery, fault: deaf-1, is: "<= 3s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The leader's heartbeats arrive, so no follower campaigns. The responses do not arrive, so nothing commits.
  # This lasts until the network is repaired.
  bad: { cluster.raft.checkQuorum: false }
  # A leader that receives nothing from a majority steps down within two election timeouts, and another node is elected.
  good: {}
---
# resources/scenarios/08-hub-only/plan.yaml
faultline: 1
title: Only one node reaches all others
hypothesis: As long as one node reaches all others, the cluster has a leader within 3 s.
seed: 42
cluster:
  nodes: 5
  raft: { preVote: true, checkQuorum: true }
blastRadius: { nodes: 4, allowQuorumLoss: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 14s, recovery: 8s }
timeline:
  - { id: hub-1, at: 1s, for: 12s, fault: partition, shape: hub, mode: drop, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 4s" }
  - { metric: recovery, fault: hub-1, is: "<= 4s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The leader reaches only the hub and keeps its role. The hub hears it and does not campaign. The other nodes ask for pre-votes,
  # and the hub refuses because it hears a leader. So nothing commits, and no election can start.
  bad: { cluster.raft.checkQuorum: false }
  # The leader notices that a majority no longer responds and steps down. The hub is the only node that can win the next election.
  good: {}
---
# resources/scenarios/09-flapping-link/plan.yaml
faultline: 1
title: Flapping link
hypothesis: A follower with an unstable link does not disturb the cluster.
seed: 42
cluster:
  nodes: 3
  raft: { preVote: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 15s, recovery: 8s }
timeline:
  - { id: flap-1, at: 1s, for: 12s, fault: flapping, period: 1s, duty: 50%, mode: drop, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: elections, phase: faults, is: "<= 1" }
  - { metric: availability, is: ">= 97%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Whenever the link is down for longer than an election timeout, the follower campaigns and returns with a higher term.
  bad: { cluster.raft.preVote: false }
  # The follower asks for pre-votes first, gets no answer, and returns with its old term.
  good: {}
---
# resources/scenarios/10-retry-storm/plan.yaml
faultline: 1
title: Retries keep a cluster down
hypothesis: When responses were late for 8 s, the service recovers as soon as the network does.
seed: 42
cluster:
  nodes: 3
  raft: { electionTimeout: [1s, 1500ms], requestTimeout: 1600ms }
load:
  rate: 40/s
  mix: { put: 100 }
  keys: 100
  valueSize: 32KiB
  client: { connectTimeout: 300ms, readTimeout: 1700ms, retry: { times: 3, wait: 100ms } }
phases: { warmup: 3s, baseline: 5s, faults: 10s, recovery: 20s }
timeline:
  - { id: narrow-1, phase: warmup, at: 0s, until: end, fault: bandwidth, rate: 1600KB/s, target: "leader->*" }
  - { id: late-1, at: 1s, for: 8s, fault: latency, latency: 3s, path: client, stream: down, target: all }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: goodput, phase: recovery, is: ">= 25/s" }
  - { metric: attempts, phase: recovery, is: "<= 2" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Clients send each unanswered request up to four times. The leader's links carry 1.6 MB/s and the load needs 1.3 MB/s,
  # so the retries exceed the capacity of the links. Responses stay late, and late responses cause more retries.
  bad: {}
  # The same retries with a budget of one retry for ten requests. The load grows by a tenth at most, and the links can carry that.
  good: { load.client.retry.budget: 10% }
---
# resources/scenarios/13-voter-added-while-one-is-down/plan.yaml
faultline: 1
title: Replacing a dead voter
hypothesis: Replacing a dead node does not stop writes, even if the new node cannot be reached at first.
seed: 42
cluster:
  nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4, spare: true }]
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 18s, recovery: 10s }
timeline:
  - { id: dead-1, at: 1s, for: 16s, fault: crash, target: n3 }
  - { id: remove-3, at: 5s, for: 4s, fault: remove-node, target: n3 }
  - { id: add-4, at: 10s, for: 4s, fault: add-node, target: n4, force: true, start: false }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 3s" }
  - { metric: availability, is: ">= 95%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The new voter is added before the dead one is removed, and it cannot be reached. Now three of four voters have to agree,
  # but only two respond. Nothing commits, so the dead voter cannot be removed either.
  bad:
    timeline[1].at: 10s
    timeline[2].at: 5s
  # The dead voter is removed first. Two of three voters have to agree, and two respond, even without the new one.
  good: {}
---
# resources/scenarios/14-everyone-resyncs/plan.yaml
faultline: 1
title: All followers resynchronize at once
hypothesis: Two followers that were down for 3 s have caught up within 6 s, even over slow links.
seed: 42
cluster:
  nodes: 5
  raft: { snapshot: { entries: 50, keep: 5000 } }
load: { rate: 25/s, mix: { put: 80, get: 20 }, keys: 400, valueSize: 16KiB }
phases: { warmup: 25s, baseline: 5s, faults: 30s, recovery: 10s }
timeline:
  - { id: narrow-4, at: 0s, for: 28s, fault: bandwidth, rate: 600KB/s, target: "*->n4" }
  - { id: narrow-5, at: 0s, for: 28s, fault: bandwidth, rate: 600KB/s, target: "*->n5" }
  - { id: away-4, at: 2s, for: 3s, fault: crash, target: n4 }
  - { id: away-5, at: 2s, for: 3s, fault: crash, target: n5 }
  - { id: next-1, at: 6s, for: 15s, fault: crash, target: n3 }
  - { id: next-2, at: 6s, for: 15s, fault: crash, target: n2 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  # Reads go on: a follower confirms the leader even while it loads a snapshot.
  - { metric: unavailability.longest, op: write, is: "<= 6s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The log keeps no entries older than the snapshot. Both followers need a complete snapshot instead of the entries they missed,
  # and they load it at the same time. When two other nodes restart, no majority is available.
  bad: { cluster.raft.snapshot.keep: 0 }
  # The log keeps older entries. The followers get only the 60 entries that they missed.
  good: {}
---
# resources/scenarios/15-disk-full/plan.yaml
faultline: 1
title: Disk full
hypothesis: When the disks of two nodes are full, the other nodes continue within 3 s.
seed: 42
cluster: { nodes: 5 }
blastRadius: { nodes: 2, allowQuorumLoss: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 16s, recovery: 10s }
timeline:
  - { id: full-1, at: 1s, for: 13s, fault: disk-full, target: leader }
  - { id: full-2, at: 4s, for: 10s, fault: disk-full, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 4s" }
  - { metric: availability, is: ">= 90%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Two of three nodes use volumes that fill up together. A node that cannot write stops, and the remaining one is no majority.
  bad: { cluster.nodes: 3 }
  # Only two of five nodes use these volumes.
  good: {}
---
# resources/scenarios/16-connection-pool/plan.yaml
faultline: 1
title: Connection pool too small for rate × latency
hypothesis: 100 requests per second are answered within a second, although each takes 100 ms.
seed: 42
cluster: { nodes: 3 }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 100, client: { pool: 64 } }
phases: { warmup: 3s, baseline: 5s, faults: 14s, recovery: 10s }
timeline:
  - { id: slow-1, at: 1s, for: 12s, fault: latency, latency: 50ms, path: client, target: all }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: latency.p99, phase: faults, is: "<= 1s" }
  - { metric: availability, is: ">= 99%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Four connections carry 40 requests of 100 ms per second (Little's law), and 100 arrive.
  bad: { load.client.pool: 4 }
  # 100 requests of 100 ms per second need 10 connections on average. The others absorb bursts.
  good: {}
---
# resources/scenarios/17-shared-peering-point/plan.yaml
faultline: 1
title: Two sites behind one congested peering point
hypothesis: A network that is slow but loses nothing causes no elections.
seed: 42
cluster:
  nodes: 3
  raft: { heartbeat: 75ms, electionTimeout: [2200ms, 4400ms], preVote: false, requestTimeout: 5s }
load: { rate: 20/s, mix: { put: 50, get: 50 }, keys: 50, client: { readTimeout: 6s } }
phases: { warmup: 3s, baseline: 5s, faults: 19s, recovery: 16s }
timeline:
  - { id: peering-1, at: 1s, for: 17s, fault: latency, latency: 110ms, jitter: 100ms, target: "n1<->*" }
  - { id: peering-2, at: 1s, for: 17s, fault: latency, latency: 110ms, jitter: 100ms, target: "n2<->n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: elections, is: "== 0" }
  - { metric: availability, is: ">= 99%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # These timeouts suit a single data centre. Heartbeats are sent every 75 ms and arrive 10 to 210 ms later, so a follower that
  # waits 150 ms takes a healthy leader for dead. An election takes two such delays, which is longer than its own timeout.
  bad:
    cluster.raft.electionTimeout: [150ms, 180ms]
  # The election timeout lasts ten average round trips of 220 ms.
  good: {}
---
# resources/scenarios/20-far-replica/plan.yaml
faultline: 1
title: Replicas in a far zone
hypothesis: Delays on the way to the far zone do not slow down clients in the near zone.
seed: 42
cluster:
  nodes: [{ id: a1 }, { id: a2 }, { id: b1, learner: true }, { id: b2, learner: true }]
  raft: { electionTimeout: [1s, 2s], requestTimeout: 4s }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50, client: { readTimeout: 5s } }
phases: { warmup: 3s, baseline: 5s, faults: 17s, recovery: 10s }
timeline:
  - { id: a1-b1, at: 1s, for: 15s, fault: latency, latency: 150ms, jitter: 100ms, target: "a1<->b1" }
  - { id: a1-b2, at: 1s, for: 15s, fault: latency, latency: 150ms, jitter: 100ms, target: "a1<->b2" }
  - { id: a2-b1, at: 1s, for: 15s, fault: latency, latency: 150ms, jitter: 100ms, target: "a2<->b1" }
  - { id: a2-b2, at: 1s, for: 15s, fault: latency, latency: 150ms, jitter: 100ms, target: "a2<->b2" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: latency.p50, phase: faults, is: "<= 100ms" }
  - { metric: elections, is: "== 0" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The far replicas vote, and three of four voters have to agree. Every write waits for the far zone.
  bad:
    cluster.nodes[2]: { id: b1, priority: 0 }
    cluster.nodes[3]: { id: b2, priority: 0 }
  # The far replicas are learners. They receive the log, and no write waits for them.
  good: {}
---
# resources/scenarios/23-loss-of-all-voters/plan.yaml
faultline: 1
title: All voters are lost at once
hypothesis: Losing the zone with all voters costs at most half a second of acknowledged writes, and an operator can restore service.
seed: 42
cluster:
  nodes:
    - { id: a1, zone: a }
    - { id: a2, zone: a }
    - { id: a3, zone: a }
    - { id: b1, zone: b, learner: true }
    - { id: b2, zone: b, learner: true }
    - { id: b3, zone: b, learner: true }
  raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] }
zones: { links: { "a<->b": { latency: 20ms, jitter: 5ms } } }
blastRadius: { nodes: 3, allowQuorumLoss: true }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 2s, baseline: 3s, faults: 12s, recovery: 10s }
timeline:
  - { id: cut-off, at: 1s, for: 2s, fault: partition, mode: drop, target: "zone(a)->zone(b)" }
  - { id: lost, at: 5s, until: end, fault: crash, target: zone(a) }
  - { id: forced, at: 8s, for: 3s, fault: force-members, target: zone(b) }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s, check: value } }
expect:
  - { metric: lost_writes, is: "<= 25" } # 50 a second
  - { metric: recovery, fault: forced, is: "<= 5s" }
variants:
  # The learners in the other zone are still cut off when the zone with the voters is lost.
  bad:
    timeline[0].for: 6s
  # The learners had caught up. Only the writes that were on their way to them are lost.
  good: {}
---
# resources/scenarios/41-member-returns-with-a-higher-term/plan.yaml
faultline: 1
title: A member returns and takes the leader down
hypothesis: A member that was cut off comes back without an interruption.
seed: 42
cluster:
  system: etcd
  nodes: 3
  raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], preVote: true }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 14s, recovery: 12s }
timeline:
  - { id: cut-1, at: 1s, for: 10s, fault: partition, mode: drop, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s, check: value } }
expect:
  - { metric: elections, is: "== 0" }
  - { metric: leaderless.longest, is: "<= 500ms" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The default of etcd 3.4. The member campaigns while it is cut off, and each campaign raises its term. When it returns, its
  # answers have a higher term than the leader's, so the leader steps down.
  bad: { cluster.raft.preVote: false }
  # The default since etcd 3.5. The member first asks whether it could win. Nobody answers, so its term stays the same.
  good: {}
---
# resources/scenarios/42-timeouts-below-the-round-trip/plan.yaml
faultline: 1
title: An election timeout for one site, used between two coasts
hypothesis: A cluster works between sites that are 100 ms apart.
seed: 42
cluster:
  system: etcd
  nodes: 3
  raft: { heartbeat: 120ms, electionTimeout: [1200ms, 2400ms] }
load: { rate: 20/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 16s, recovery: 10s }
# Messages take 60 ms. Every 4 s they are held up for 400 ms, as when TCP has to send a lost packet again.
timeline:
  - { id: coast-1, at: 1s, for: 14s, fault: jitter-spike, base: 60ms, spike: 400ms, width: 400ms, period: 4s, target: "n1<->*" }
  - { id: coast-2, at: 1s, for: 14s, fault: jitter-spike, base: 60ms, spike: 400ms, width: 400ms, period: 4s, target: "n2<->n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: elections, is: "== 0" }
  - { metric: availability, is: ">= 99%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # A follower that waits 100 ms takes a healthy leader for dead when its heartbeats are held up. A vote takes a round trip of
  # 120 ms, so some candidates give up before they have their votes.
  bad:
    cluster.raft.heartbeat: 20ms
    cluster.raft.electionTimeout: [100ms, 200ms]
  # Ten times the round trip of 120 ms, as etcd advises.
  good: {}
---
# resources/scenarios/43-database-quota/plan.yaml
faultline: 1
title: A full database refuses all writes
hypothesis: A burst of large values slows etcd down at most while it lasts.
seed: 42
cluster:
  system: etcd
  nodes: 3
  raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] }
  etcd: { flags: ["--quota-backend-bytes=6291456", "--auto-compaction-mode=periodic", "--auto-compaction-retention=1s"] }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 10 }
phases: { warmup: 3s, baseline: 5s, faults: 16s, recovery: 12s }
timeline:
  - { id: large-1, at: 1s, for: 14s, fault: large-values, size: 32KB }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: availability, op: write, is: ">= 95%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # etcd keeps every old value. When the database reaches its quota, an alarm makes it read-only. The alarm stays until an operator
  # has compacted and defragmented the database and disarmed it, so writes fail even after the burst.
  bad:
    cluster.etcd.flags: ["--quota-backend-bytes=6291456"]
  # Old values are removed every second, and their space is used again.
  good: {}
---
# resources/scenarios/44-voter-added-before-it-runs/plan.yaml
faultline: 1
title: A cluster of one grows, and stops
hypothesis: A cluster serves while a member is added.
seed: 42
cluster:
  system: etcd
  nodes: [{ id: n1 }, { id: n2, spare: true }]
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 10s, recovery: 8s }
timeline:
  - { id: add-2, at: 1s, for: 8s, fault: add-node, target: n2, start: false, learner: true }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: unavailability.longest, is: "<= 2s" }
  - { metric: availability, is: ">= 95%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The new member has a vote before its process runs. Now two of two members have to agree, and one doesn't answer.
  bad:
    timeline[0].learner: false
    timeline[0].force: true
  # A learner has no vote, so the first member still decides alone.
  good: {}
---
# resources/scenarios/45-valkey-cut-off/plan.yaml
# Every write has a key of its own (`keys`). A later write of the same key would hide that an earlier one was lost.
faultline: 1
title: A primary without replicas keeps on writing
hypothesis: A primary that is cut off loses at most the writes of four seconds.
seed: 42
cluster:
  system: valkey-sentinel
  nodes: 3
  settings: { downAfter: 1s, minReplicas: 1 }
load: { rate: 100/s, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 3s, faults: 12s, recovery: 8s }
timeline:
  - { id: cut-1, at: 1s, for: 10s, fault: partition, mode: drop, target: leader }
expect:
  - { metric: lost_writes, is: "<= 400" }
variants:
  # The primary acknowledges writes that no replica has. When it becomes a replica itself, it discards them.
  bad: { cluster.settings.minReplicas: 0 }
  # A primary that has heard from no replica for two seconds refuses writes. Those of the first seconds are still lost.
  good: {}
---
# resources/scenarios/46-dead-replica/plan.yaml
faultline: 1
title: A load balancer that keeps using a dead replica
hypothesis: When a replica dies, requests fail for three seconds at most.
seed: 42
cluster:
  system: api-behind-haproxy
  nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: lb, support: true }]
load: { rate: 100/s, mix: { put: 100 } }
phases: { warmup: 2s, baseline: 4s, faults: 10s, recovery: 7s }
timeline:
  - { id: crash-1, at: 1s, for: 8s, fault: crash, target: any }
expect:
  - { metric: recovery, fault: crash-1, is: "<= 3s" }
variants:
  bad: { cluster.settings.checkEvery: 2s, cluster.settings.fall: 3 }
  good: { cluster.settings.checkEvery: 500ms, cluster.settings.fall: 2 }
---
# resources/scenarios/47-synchronous-replication/plan.yaml
# Every write has a key of its own (`keys`). A later write of the same key would hide that an earlier one was lost.
faultline: 1
title: The new primary lacks the newest writes
hypothesis: No acknowledged write is lost when PostgreSQL's primary is cut off from its replicas.
seed: 42
cluster:
  system: postgresql-patroni
  nodes: 3
  settings: { ttl: 20s, loopWait: 5s, retryTimeout: 5s, synchronous: true }
load: { rate: 50/s, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 5s, baseline: 3s, faults: 38s, recovery: 8s }
timeline:
  - { id: cut-1, at: 1s, for: 36s, fault: partition, mode: drop, target: leader }
expect:
  - { metric: lost_writes, is: "== 0" }
variants:
  # The primary acknowledges writes that no replica has, until it finds out that it can't renew its lock.
  bad: { cluster.settings.synchronous: false }
  # A write is acknowledged when a replica has it too, so a primary that is cut off acknowledges none.
  good: {}
---
# resources/scenarios/48-single-replica/plan.yaml
faultline: 1
title: A stream with a single replica
hypothesis: A stream takes writes again within 12 s of the crash of its server, and loses none.
seed: 42
cluster: { system: nats-jetstream, nodes: 3, settings: { replicas: 3 } }
load: { rate: 50/s, keys: 10000, client: { readTimeout: 1s } }
phases: { warmup: 2s, baseline: 4s, faults: 22s, recovery: 12s }
timeline:
  - { id: crash-1, at: 1s, for: 20s, fault: crash, target: leader }
expect:
  - { metric: unavailability.longest, is: "<= 12s" }
  - { metric: lost_writes, is: "== 0" }
variants:
  # Only one server has the stream, so nobody can write until it is back. This is the default of NATS.
  bad: { cluster.settings.replicas: 1 }
  # The other two elect a leader when they have heard nothing from the old one for four to nine seconds.
  good: {}
---
# resources/scenarios/49-failover-time/plan.yaml
faultline: 1
title: The lock of a dead primary
hypothesis: Writes succeed again within 28 s of the death of PostgreSQL's primary.
seed: 42
# With a short loopWait, the primary has always renewed its lock shortly before it dies. So the failover takes about as long as ttl.
cluster:
  system: postgresql-patroni
  nodes: 3
  settings: { ttl: 20s, loopWait: 2s, retryTimeout: 5s }
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 100, client: { readTimeout: 1s } }
phases: { warmup: 5s, baseline: 3s, faults: 36s, recovery: 8s }
timeline:
  - { id: crash-1, at: 1s, for: 35s, fault: crash, target: leader }
expect:
  - { metric: recovery, fault: crash-1, is: "<= 28s" }
variants:
  # Patroni's default
  bad: { cluster.settings.ttl: 30s }
  # the shortest that Patroni recommends
  good: {}
---
# resources/scenarios/51-no-timeout/plan.yaml
faultline: 1
title: A slow dependency takes every worker
hypothesis: While payments is slow, customers can still look at their orders.
seed: 42
cluster: { system: shop }
load: { rate: 50/s, mix: { order: 30, view: 40, browse: 30 } }
phases: { warmup: 2s, baseline: 3s, faults: 9s, recovery: 7s }
slos:
  - { name: availability, objective: 99%, good: { within: 1s } }
timeline:
  - { id: slow-payments, at: 1s, for: 8s, fault: latency, latency: 6s, target: payments->orders }
expect:
  - { metric: availability, op: view, fault: slow-payments, during: fault, is: ">= 99%" }
variants:
  # 15 orders a second wait for 6 s each. The 20 workers are taken after 1.3 s.
  bad: { cluster.settings.payTimeout: 0s }
  # They wait for 500 ms, which takes about 8 workers.
  good: { cluster.settings.payTimeout: 500ms }
---
# resources/scenarios/52-retries-on-three-levels/plan.yaml
faultline: 1
title: Retries on three levels multiply the load
hypothesis: While payments answers with errors, it gets at most four calls for each order.
seed: 42
cluster: { system: shop, settings: { payRetries: 2 } }
load: { rate: 4/s, arrivals: constant, mix: { order: 100 } }
phases: { warmup: 2s, baseline: 4s, faults: 9s, recovery: 7s }
timeline:
  - { id: errors, at: 1s, for: 8s, fault: http-error, status: 503, target: orders->payments }
expect:
  - { metric: calls, link: orders->payments, fault: errors, during: fault, is: "<= 4" }
variants:
  # Client, gateway and orders each try three times: 3 × 3 × 3 calls.
  bad: { cluster.settings.gatewayRetries: 2, load.client.retry: { times: 2, wait: 10ms } }
  # Only orders retries.
  good: {}
---
# resources/scenarios/53-circuit-breaker/plan.yaml
faultline: 1
title: A breaker spares users the wait
hypothesis: While payments hangs, most orders are refused at once, and payments gets few calls.
seed: 42
cluster: { system: shop }
load: { rate: 30/s, mix: { order: 30, view: 40, browse: 30 } }
phases: { warmup: 2s, baseline: 3s, faults: 11s, recovery: 9s }
timeline:
  - { id: frozen, at: 1s, for: 10s, fault: pause, target: payments }
expect:
  - { metric: response.p50, op: order, fault: frozen, during: fault, is: "<= 300ms" }
  - { metric: calls, link: orders->payments, op: order, fault: frozen, during: fault, is: "<= 0.5" }
variants:
  bad: { cluster.settings.breaker: false }
  good: { cluster.settings.breaker: true }
---
# resources/scenarios/54-lost-cache/plan.yaml
faultline: 1
title: The loss of a cache takes everything down
hypothesis: The shop works without its cache.
seed: 42
cluster: { system: shop }
load: { rate: 100/s, mix: { order: 10, browse: 90 } }
phases: { warmup: 2s, baseline: 3s, faults: 7s, recovery: 12s }
slos:
  - { name: availability, objective: 99%, good: { within: 1s } }
timeline:
  - { id: no-cache, at: 1s, for: 6s, fault: crash, target: cache }
expect:
  - { metric: availability, fault: no-cache, during: fault, is: ">= 99%" }
variants:
  # Each of 90 reads a second goes to a database that serves 50.
  bad: { cluster.settings.coalesce: false }
  # Reads of the same product share one query.
  good: { cluster.settings.coalesce: true }
---
# resources/scenarios/55-deep-health-check/plan.yaml
faultline: 1
title: A health check turns one failure into a total outage
hypothesis: The shop keeps serving while it can't reach its cache.
seed: 42
cluster: { system: shop }
load: { rate: 50/s, mix: { order: 20, view: 40, browse: 40 } }
phases: { warmup: 2s, baseline: 3s, faults: 9s, recovery: 7s }
timeline:
  - { id: cache-cut, at: 1s, for: 8s, fault: partition, mode: refuse, target: stock->cache }
expect:
  - { metric: availability, fault: cache-cut, during: fault, is: ">= 99%" }
variants:
  # stock is unhealthy without the cache, and orders without stock. The gateway then uses neither.
  bad: { cluster.settings.health: deep }
  good: { cluster.settings.health: shallow }
---
# resources/scenarios/61-valkey-power-cut/plan.yaml
# Every write has a key of its own (`keys`). A later write of the same key would hide that an earlier one was lost.
faultline: 1
title: A power cut takes the last second of writes
hypothesis: No acknowledged write is lost when all nodes lose power.
seed: 42
cluster: { system: valkey-sentinel, nodes: 3, settings: { appendfsync: always } }
load: { rate: 100/s, mix: { put: 100 }, keys: 1000000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 3s, faults: 18s, recovery: 8s }
blastRadius: { nodes: 3, allowQuorumLoss: true }
timeline:
  # A cut just after a sync loses nothing, so there are three, at different points between two syncs.
  - { id: blackout, at: 1s, for: 2s, fault: power-cut, target: all, repeat: 3, every: 5300ms }
expect:
  - { metric: lost_writes, is: "== 0" }
variants:
  # Valkey answers at once, and syncs its append-only file once a second. This is its default.
  bad: { cluster.settings.appendfsync: everysec }
  # It syncs before it answers.
  good: {}
---
# resources/scenarios/62-nats-power-cut/plan.yaml
# Every write has a key of its own (`keys`). A later write of the same key would hide that an earlier one was lost.
faultline: 1
title: Three replicas, and none on the disk
hypothesis: No acknowledged message is lost when all servers lose power.
seed: 42
cluster: { system: nats-jetstream, nodes: 3, settings: { syncInterval: always } }
load: { rate: 50/s, mix: { put: 100 }, keys: 1000000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 4s, faults: 5s, recovery: 20s }
blastRadius: { nodes: 3, allowQuorumLoss: true }
timeline:
  - { id: blackout, at: 1s, for: 3s, fault: power-cut, target: all }
expect:
  - { metric: lost_writes, is: "== 0" }
variants:
  # The servers acknowledge a message that they have in memory, and sync their files every two minutes.
  bad: { cluster.settings.syncInterval: default }
  # They sync after each write. This needs NATS 2.10.
  good: {}
---
# resources/scenarios/71-double-charge/plan.yaml
faultline: 1
title: A retry charges the card twice
hypothesis: No order is charged twice when answers of payments are lost.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: lost-receipts, at: 1s, for: 4s, fault: lost-answer, target: orders->payments, route: POST /charges, share: 30% }
expect:
  - { metric: check, check: charged-once, is: ok }
variants:
  # payments has made the charge, but orders can't know that, and sends it again.
  bad: { cluster.settings.idempotencyKey: false }
  # payments recognizes the second call by its key.
  good: {}
---
# resources/scenarios/72-order-without-transaction/plan.yaml
faultline: 1
title: An order without its ticket
hypothesis: No order is stored without its ticket when a statement fails.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: deadlocks, at: 1s, for: 4s, fault: database-error, error: deadlock, target: orders->db, statement: INSERT INTO tickets, share: 30% }
expect:
  - { metric: check, check: orders-are-whole, is: ok }
variants:
  # The order is stored before its ticket fails.
  bad: { cluster.settings.transaction: false }
  # The order is rolled back with its ticket.
  good: {}
---
# resources/scenarios/73-lost-message/plan.yaml
faultline: 1
title: The order is stored, and its message is lost
hypothesis: Every confirmed order gets its mail, even if messages to the queue are lost.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: lost-jobs, at: 1s, for: 4s, fault: lost-call, as: reset, target: orders->queue, statement: LPUSH, share: 30% }
expect:
  - { metric: check, check: ticket-is-mailed, is: ok }
variants:
  # orders logs the error, and confirms the order.
  bad: { cluster.settings.outbox: false }
  # The order stays in the outbox until its job is in the queue.
  good: {}
---
# resources/scenarios/74-job-dies-with-its-worker/plan.yaml
faultline: 1
title: A job dies with its worker
hypothesis: Every confirmed order gets its mail, even if the mailer crashes.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true, printTime: 110ms }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: first-crash, at: 0s, for: 500ms, fault: crash, target: mailer }
  - { id: second-crash, at: 4s, for: 500ms, fault: crash, target: mailer }
expect:
  - { metric: check, check: ticket-is-mailed, is: ok }
variants:
  # BRPOP has removed the job that the mailer works on.
  bad: { cluster.settings.acknowledge: false }
  # BLMOVE has moved it to a second list, where the restarted mailer finds it.
  good: {}
---
# resources/scenarios/recovery-table/plan.yaml
# Injects three common faults, each three times, in one run. The section "Recovery per fault type" of the report then gives the
# number of faults and the recovery times by type.
# Timers are etcd's defaults. Nodes are 5 ms apart, like zones of one region, so a request takes about 10 ms.
# `pool` leaves the clients one connection to each node, which carries fewer than 100 of the 200 requests per second.
# With an objective of 99.9 %, each fault is long enough for an alert. Between two faults there is time to recover and stay
# recovered for 6 s, which the measurement of recovery needs.
faultline: 1
title: Recovery by type of fault
hypothesis: Service recovers within 6 s of each fault.
seed: 42
cluster:
  nodes: 5
  raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms }
  network: { latency: 5ms }
load: { rate: 200/s, mix: { put: 50, get: 50 }, keys: 100, client: { pool: 20 } }
phases: { warmup: 5s, baseline: 10s, faults: 108s, recovery: 10s }
timeline:
  - { id: crash, at: 1s, for: 3s, fault: crash, target: leader, repeat: 3, every: 12s }
  - { id: delay, at: 37s, for: 3s, fault: latency, latency: 500ms, target: "leader->*", repeat: 3, every: 12s }
  - { id: pool, at: 73s, for: 3s, fault: pool, size: 1, repeat: 3, every: 12s }
slos:
  - { name: availability, objective: 99.9%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, is: "<= 6s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
---
# resources/scenarios/recovery-table/postgresql.yaml
# Clients of PostgreSQL run out of connections, three times. Each write waits 20 ms for a replica (`synchronous`, `network`), so a
# connection carries 50 writes per second, and 100 arrive. Between two faults there is time for an alert and for the recovery.
faultline: 1
title: Connection pool of PostgreSQL runs out
hypothesis: Service recovers within 6 s of the moment when the pool runs out.
seed: 42
cluster:
  system: postgresql-patroni
  nodes: 3
  settings: { synchronous: true }
  network: { latency: 10ms }
load: { rate: 100/s, mix: { put: 100 }, keys: 10000, client: { pool: 20 } }
phases: { warmup: 5s, baseline: 5s, faults: 36s, recovery: 10s }
timeline:
  - { id: pool, at: 1s, for: 3s, fault: pool, size: 1, repeat: 3, every: 12s }
slos:
  - { name: availability, objective: 99.9%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, is: "<= 6s" }
  - { metric: lost_writes, is: "== 0" }
---
# resources/scenarios/recovery-table/valkey.yaml
# The second recovery table: what an application notices when its Valkey or Redis has a problem. Each fault is injected three times.
# `pool` leaves the application 20 connections to each node. With 250 ms of latency each way they carry 40 of the 100 requests per second.
# Sentinel replaces a primary that is silent for 5 s, and starts no other failover for 10 s.
faultline: 1
title: Recovery of an application on Valkey
hypothesis: Service recovers within 12 s of each fault.
seed: 42
cluster: { system: valkey-sentinel, nodes: 3, settings: { downAfter: 5s } }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 10000, client: { pool: 20, readTimeout: 1s } }
phases: { warmup: 2s, baseline: 8s, faults: 154s, recovery: 12s }
timeline:
  - { id: primary-dies, at: 1s, for: 10s, fault: crash, target: leader, repeat: 3, every: 28s }
  - { id: pool-exhausted, at: 85s, for: 4s, fault: latency, latency: 250ms, path: client, target: all, repeat: 3, every: 14s }
  - { id: slow-links, at: 127s, for: 4s, fault: latency, latency: 600ms, target: "leader->*", repeat: 3, every: 9s }
slos:
  - { name: availability, objective: 99.9%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, is: "<= 12s" }
---
# resources/systems/api-behind-haproxy.yaml
# Replicas of a stateless API behind HAProxy. Replace the API by yours, and haproxy.cfg by your settings.
system: 1
name: API behind HAProxy
nodes: 3                          # replicas of the API
support: [lb]                     # the load balancer: only faults that name it act on it
ports: [http]
programs:
  haproxy: "On Debian and Ubuntu: apt install haproxy. On macOS: brew install haproxy. Elsewhere: micromamba create -n haproxy -c conda-forge haproxy, then add the folder bin of that environment to PATH."
settings:
  checkEvery: 2s                  # HAProxy's own defaults: a replica that fails 3 checks in a row,
  fall: 3                         # one every 2 s, gets no more requests
  maxconn: 20                     # requests that a replica works on at the same time. More wait in HAProxy
  prepare: 0s                     # how long a replica loads data after its start
values:
  # HAProxy knows all replicas from the start, and uses each one as soon as its health check succeeds.
  servers: { others: "  server ${id} ${http.public} maxconn ${maxconn} check inter ${checkEvery.ms}ms fall ${fall} rise 1", join: "\n" }
files:
  haproxy.cfg:
    lb: |
      defaults
        mode http
        timeout connect 1s
        timeout client 10s
        timeout server 10s
      frontend api
        bind ${http}
        default_backend replicas
      backend replicas
        balance roundrobin
        option httpchk GET /health
        http-reuse always
      ${servers}
run:
  api: { lb: haproxy -db -f haproxy.cfg, else: "node ${home}/api.mjs --port ${http.port} --prepare ${prepare.ms}" }
ready:
  - { http: GET /health, ok: "^200" }
client:
  node: lb
  write: { http: "POST /orders/${key}", body: "${value}", ok: "^201" }
remedies:                         # a check-up tries them on its findings
  - { prevents: degraded, in: crash-node, settings: { checkEvery: 200ms } }
---
# resources/systems/bookshop.yaml
# The system of the drills on services, which runs with nothing installed. Reading its code gives them away.
#   gateway → catalog → cache, db, recommender
#      └────→ orders  → stock, payments, db, recommender        mailer → db
system: 1
name: Bookshop
settings:
  catalogVersion: ["7.2", "7.3", "7.4"]
  catalogTimeout: 2s              # how long the gateway waits for a page
  catalogRetries: 0
  recommendations: true
  reviews: true
  dbTimeout: 1s                   # how long catalog waits for a book
  ordersVersion: ["3.8", "3.9", "4.0"]
  connections: 10                 # from orders to db
  stockTimeout: 2s
  payTimeout: 2s
  payRetries: 2
  idempotencyKeys: false
  mailTemplate: [plain, illustrated]
services:
  gateway:
    run: node bookshop/gateway.mjs
    env:
      CATALOG_URL: http://${catalog}
      ORDERS_URL: http://${orders}
      TIMEOUT_MS: ${catalogTimeout.ms}
      RETRIES: ${catalogRetries}
    ready: GET /health
  catalog:
    run: node bookshop/catalog.mjs
    replicas: 3
    env:
      CACHE_URL: redis://${cache}
      DB_URL: http://${db}
      RECOMMENDER_URL: http://${recommender}
      VERSION: ${catalogVersion}
      RECOMMENDATIONS: ${recommendations}
      REVIEWS: ${reviews}
      DB_TIMEOUT_MS: ${dbTimeout.ms}
    ready: GET /health
  orders:
    run: node bookshop/orders.mjs
    env:
      STOCK_HOSTS: ${stock.hosts}
      PAYMENTS_URL: http://${payments}
      DB_URL: http://${db}
      RECOMMENDER_URL: http://${recommender}
      VERSION: ${ordersVersion}
      CONNECTIONS: ${connections}
      STOCK_TIMEOUT_MS: ${stockTimeout.ms}
      PAY_TIMEOUT_MS: ${payTimeout.ms}
      PAY_RETRIES: ${payRetries}
      IDEMPOTENCY_KEYS: ${idempotencyKeys}
    ready: GET /health
  stock:
    run: node bookshop/stock.mjs
    replicas: 2
    env: { DB_URL: "http://${db}", NUMBER: "${number}" }
    ready: GET /health
  payments:
    run: node bookshop/payments.mjs
    env: { DB_URL: "http://${db}" }
    ready: GET /health
  mailer:
    run: node bookshop/mailer.mjs
    port: none
    env: { DB_URL: "http://${db}", TEMPLATE: "${mailTemplate}" }
    ready: { logs: waiting for orders }
  recommender: { run: node bookshop/recommender.mjs, ready: GET /health }
  cache: { run: node shop/cache.mjs }
  db: { run: node bookshop/db.mjs, env: { JOURNAL: "${dir}/journal.jsonl" }, ready: GET /health }
  warm: { run: node bookshop/warm.mjs, once: true, env: { CACHE_URL: "redis://${cache}" } }
requests:
  browse: { http: "GET /books/${counter}", has: [price] }
  order: { http: POST /orders, json: { book: "${counter}" }, ok: 201, has: { status: confirmed }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}" } }
checks:
  charged-once: { each: order, then: { http: "GET /orders/${id}", has: { charges: 1 } }, within: 4s }
  receipt-is-mailed: { each: order, then: { http: "GET /orders/${id}", has: { mailed: true } }, within: 10s, by: mailer }
---
# resources/systems/http-service.yaml
# An HTTP service of your own. Copy this file, then replace the command and the requests by those of your service.
system: 1
name: Example HTTP service
nodes: 3
ports: [http]                     # each node gets a free port for every name
settings:
  timeout: 1s                     # the default also gives the type
  sync: false                     # true: a node syncs its file before it answers

values:
  members: { all: "${id}=${http.public}" }    # n1=127.0.0.1:…,n2=127.0.0.1:…,n3=127.0.0.1:…
run:
  server: node ${home}/http-service.mjs --id ${id} --port ${http.port} --timeout ${timeout.ms} --sync ${sync} --members ${members}

ready:                            # an answer reads "STATUS BODY", and these are regular expressions
  - { http: GET /health, ok: "^200" }
status: { http: GET /status, leader: '"role":"leader"', follower: '"role":"follower"', term: '"epoch":(\d+)' }
client:
  write: { http: "PUT /kv/${key}", body: "${value}", ok: "^200" }
  read: { http: "GET /kv/${key}", ok: "^200 (.*)$", absent: "^404" }
  elsewhere: "^421"               # this node did nothing: ask another one

promises: { outage: 4s }          # for a check-up: an election may need several timeouts
remedies:
  - { prevents: lost-writes, in: power-cut, settings: { sync: true } }
---
# resources/systems/nats-jetstream.yaml
# NATS JetStream: a stream that one server or several keep, used as a key-value store.
system: 1
name: NATS JetStream
nodes: 3
ports: [client, cluster, monitor]
programs:
  nats-server:
    get: "On Debian and Ubuntu: apt install nats-server. On macOS: brew install nats-server. Elsewhere, and for a newer version: https://github.com/nats-io/nats-server/releases"
    since: { syncInterval: 2.10.0 }
settings:
  replicas: 3                     # servers that keep the stream: 1, 3 or 5
  syncInterval: [default, always] # default: files are synced every two minutes; always: after each write
values:
  routes: { others: "nats://${cluster.public}" }
files:
  nats.conf: |
    server_name: ${id}
    listen: "${client}"
    client_advertise: "${client.public}"
    http: "${monitor}"
    jetstream {
      store_dir: "${dir}/data"
      include sync-${syncInterval}.conf
    }
    cluster {
      name: lab
      listen: "${cluster}"
      advertise: "${cluster.public}"
      routes: [${routes}]
    }
  # Versions before 2.10 refuse the key sync_interval, so the default leaves it out.
  sync-default.conf: "# no sync_interval"
  sync-always.conf: "sync_interval: always"
run:
  server: nats-server -c nats.conf
  stream: { n1: "node ${home}/nats-client.mjs create ${client} ${replicas}" }
ready:
  - { port: monitor, http: GET /healthz, ok: "^200" }
status:                           # the server that leads the stream
  port: monitor
  http: GET /jsz?accounts=true&streams=true
  leader: '"stream_detail".*"leader": "${id}"'
  follower: '"server_id"'
knownAs: { names: [nats] }
offers:                           # for services that use it
  url: nats://${address}
  servers: { all: "nats://${client}" }
client:
  port: client
  program: node ${home}/nats-client.mjs
  copies: 1
  atOnce: 200
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, in: power-cut, settings: { syncInterval: always } }
---
# resources/systems/parts/kafka.yaml
# One Kafka broker in KRaft mode, for `use: kafka`. It is its own controller, and needs Kafka 3.3 or later.
system: 1
name: Kafka
nodes: 1
ports: [broker, controller]
programs:                         # or: Homebrew's name for it
  kafka-server-start.sh: { or: kafka-server-start, get: "On macOS: brew install kafka. Elsewhere: install Java 17, unpack the download from https://kafka.apache.org/downloads, and add its bin folder to PATH." }
  kafka-storage.sh: { or: kafka-storage, get: "It comes with Kafka." }
settings:
  partitions: 1                   # of a topic that is created by its first use
  createTopics: true
  heap: 512MiB
values:
  # A client connects to the address that the broker advertises for the listener at which it has arrived. So each
  # caller has a listener of its own, which advertises that caller's link.
  listeners: { callers: ",CALLER${caller.number}://127.0.0.1:${caller.port}", join: "" }
  advertised: { callers: ",CALLER${caller.number}://${caller.link}", join: "" }
  protocols: { callers: ",CALLER${caller.number}:PLAINTEXT", join: "" }
env:
  KAFKA_HEAP_OPTS: -Xmx${heap.bytes}
  KAFKA_JMX_OPTS: -XX:-UsePerfData   # in place of the default, which opens a port on all interfaces
  JMX_PORT: ""
  KAFKA_OPTS: -Djava.net.preferIPv4Stack=true -Djava.io.tmpdir=.
  LOG_DIR: logs                   # by default, in the folder of the installation
files:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@${controller}
    controller.listener.names=CONTROLLER
    inter.broker.listener.name=BROKER
    listeners=BROKER://${broker},CONTROLLER://${controller}${listeners}
    advertised.listeners=BROKER://${broker}${advertised}
    listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT${protocols}
    log.dirs=data
    num.partitions=${partitions}
    auto.create.topics.enable=${createTopics}
    group.initial.rebalance.delay.ms=0
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=1
    transaction.state.log.num.partitions=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    share.coordinator.state.topic.replication.factor=1
    share.coordinator.state.topic.min.isr=1
  start.sh: |
    set -e
    script() { command -v "$1.sh" || command -v "$1"; }
    if [ ! -f formatted ]; then   # a crash in between leaves no half-made log
      rm -rf data
      "$(script kafka-storage)" format --cluster-id ZmF1bHRsaW5lLWthZmthMQ --config server.properties
      touch formatted
    fi
    exec "$(script kafka-server-start)" server.properties
run:
  kafka: sh start.sh
ready:                            # ApiVersions, whose answer repeats the four bytes that identify the request
  - { send: "\0\0\0\x0a\0\x12\0\0ping\0\0", ok: ping }
offers:
  url: kafka://${address}
knownAs:                          # in the files of other tools
  images: [kafka, cp-kafka, kafka-native]
  programs: [kafka-server-start, kafka-server-start.sh]
  schemes: [kafka]
  port: 9092
  service: bus
---
# resources/systems/parts/mongodb.yaml
# One MongoDB server, for `use: mongodb`. It has the accounts of its callers, and also serves those that don't log in.
system: 1
name: MongoDB
nodes: 1
ports: [data]
programs:
  mongod: "On macOS: brew install mongodb/brew/mongodb-community. Elsewhere: micromamba create -n mongodb -c conda-forge mongodb mongo-tools, then add the bin folder of that environment to PATH."
  mongosh: { or: mongo, for: [.js], get: "Install MongoDB's shell: npm install --global mongosh, or brew install mongosh." }
  mongoimport: { for: [.json], get: "It is one of MongoDB's database tools. From conda-forge: mongo-tools." }
  mongorestore: { for: [.archive], get: "It is one of MongoDB's database tools. From conda-forge: mongo-tools." }
settings:
  replicaSet: false               # true: a replica set of one, for transactions and change streams
  maxConnections: 1000
  cacheSize: 256MiB
values:
  user: app
  password: faultline
  database: app
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
  seedUrl: mongodb://${data}/${database}?directConnection=true
env:
  HOME: ${dir}                    # mongosh keeps its logs and settings there
  ACCOUNTS: ${accounts}
files:
  start.sh: |
    set -e
    mkdir -p data
    [ ${replicaSet} = false ] || set -- --replSet rs0
    exec mongod --dbpath data --bind_ip 127.0.0.1 --port ${data.port} --nounixsocket --quiet "$@" --maxConns ${maxConnections} \
      --wiredTigerEngineConfigString cache_size=${cacheSize.bytes} --setParameter diagnosticDataCollectionEnabled=false
run:
  mongod: sh start.sh
# It is ready when this script has found it writable.
setup: node "${home}/mongodb-setup.mjs" ${data.port} ${replicaSet}
loaders:
  .js: mongosh --quiet --norc ${seedUrl} ${file}
  .json: sh -c 'case "$(tr -d " \t\r\n" < "$0" | head -c 1)" in "[") set -- --jsonArray ;; esac; exec mongoimport --maintainInsertionOrder --uri "${seedUrl}" --file "$0" "$@"' ${file}
  .archive: mongorestore --stopOnError --host ${data} --archive=${file}
offers:                           # without directConnection, a client would leave its link for the address of the replica set
  url: mongodb://${user}:${password}@${address}/${database}?directConnection=true
knownAs:                          # in the files of other tools
  names: [mongo]
  images: [mongo, mongodb, mongodb-community-server]
  programs: [mongod]
  schemes: [mongodb]
  port: 27017
  service: db
  user: [MONGO_INITDB_ROOT_USERNAME, MONGODB_INITDB_ROOT_USERNAME, MONGODB_USERNAME]
  password: [MONGO_INITDB_ROOT_PASSWORD, MONGODB_INITDB_ROOT_PASSWORD, MONGODB_PASSWORD]
  database: [MONGO_INITDB_DATABASE, MONGODB_DATABASE]
---
# resources/systems/parts/mysql.yaml
# One MySQL or MariaDB server, for `use: mysql`. It has root and the accounts of its callers, which may do everything.
system: 1
name: MySQL
nodes: 1
ports: [sql]
speaks: mysql
programs:                         # or: a program that takes the same arguments
  mysqld: { or: mariadbd, get: "On Debian and Ubuntu: apt install mariadb-server-core mariadb-client-core. On macOS: brew install mysql. Elsewhere: micromamba create -n mysql -c conda-forge mysql-server mysql-client, then add the bin folder of that environment to PATH." }
  mysql: { or: mariadb, for: [.sql, .sh], get: "On Debian and Ubuntu: apt install mariadb-client-core. From conda-forge: mysql-client." }
settings:
  maxConnections: 151
  waitTimeout: 8h                 # the server closes a connection that is idle for this long
  lockWaitTimeout: 50s
  flushLogAtCommit: [1, 2, 0]     # 0: a crash loses the commits of the last second
values:
  user: app
  password: faultline
  database: app
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
env:                              # the variables of the image, which scripts among the seeds use too
  MYSQL_USER: ${user}
  MYSQL_PASSWORD: ${password}
  MYSQL_ROOT_PASSWORD: ${password}
  MYSQL_DATABASE: ${database}
  ACCOUNTS: ${accounts}
files:
  accounts.sh: |                  # adds root, with the password of the first user
    printf '%s\n' "$ACCOUNTS" | sed -e '1{h;s/^[^ ]*/root/;x;}' -e '$G'
  start.sh: |
    set -e
    server=$(command -v mysqld || command -v mariadbd)
    options="--innodb-flush-log-at-trx-commit=${flushLogAtCommit} --tmpdir=. --user=$(id -un)"
    case "$("$server" --version)" in
      *MariaDB*)
        options="$options --innodb-log-file-size=32M --log-warnings=1 --character-set-server=utf8mb4"
        initialize() {
          install=$(command -v mariadb-install-db || command -v mysql_install_db)
          "$install" --no-defaults --datadir=./new --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve \
            --innodb-log-file-size=32M --innodb-flush-method=nosync --debug-no-sync > /dev/null
        } ;;
      *)
        options="$options --skip-log-bin --loose-mysqlx=OFF"
        initialize() {
          "$server" --no-defaults --initialize-insecure --datadir="$PWD/new" $options \
            --innodb-flush-method=nosync --innodb-doublewrite=0 --innodb-flush-log-at-trx-commit=0 --performance-schema=0
        } ;;
    esac
    if [ ! -d data ]; then        # a crash in between leaves no half-made database
      rm -rf new
      initialize
      mv new data
    fi
    {
      echo "DROP USER IF EXISTS root@'127.0.0.1';"
      sh accounts.sh | sed -E 's/^[^ ]+ ([^ ]+) .*/CREATE DATABASE IF NOT EXISTS `\1`;/'
      sh accounts.sh | awk '!seen[$1]++' | sed "s/'/''/g" | sed -E "s/^([^ ]+) [^ ]+ (.*)/\\
    CREATE USER IF NOT EXISTS '\1'@'%' IDENTIFIED BY '\2';\\
    ALTER USER '\1'@'%' IDENTIFIED BY '\2';\\
    GRANT ALL ON *.* TO '\1'@'%' WITH GRANT OPTION;/"
    } > accounts.sql
    mkdir -p files
    exec "$server" --no-defaults --datadir="$PWD/data" $options --init-file="$PWD/accounts.sql" --secure-file-priv="$PWD/files" \
      --bind-address=127.0.0.1 --port=${sql.port} --socket= --skip-name-resolve --max-connections=${maxConnections} \
      --wait-timeout=${waitTimeout.s} --innodb-lock-wait-timeout=${lockWaitTimeout.s}
  client.sh: |                    # the client for this server, whatever my.cnf says
    #!/bin/sh
    MYSQL_PWD=$MYSQL_PASSWORD exec "$CLIENT" --no-defaults --default-character-set=utf8mb4 --user="$MYSQL_USER" "$@" --protocol=tcp --host=127.0.0.1 --port=${sql.port}
  login.sh: |                     # MySQL 8 lets a client without TLS log in only if the password is in its cache
    command -v mysql > /dev/null || exit 0
    sh "${dir}/accounts.sh" | while IFS= read -r line; do
      user=$(printf %s "$line" | cut -d' ' -f1) password=$(printf %b "$(printf %s "$line" | cut -d' ' -f3-)")
      MYSQL_PWD=$password mysql --no-defaults --user="$user" --protocol=tcp --host=127.0.0.1 --port=${sql.port} --execute='DO 0' > /dev/null 2>&1 || true
    done
  load.sh: |                      # $1 is sql or sh, and $2 the file. sql-seed.mjs sets the lists of names
    set -e
    dir=$(dirname "$0") path=$PATH
    CLIENT=$(command -v mysql || command -v mariadb)
    mkdir -p "$dir/bin"
    for name in mysql mariadb; do install -m 700 "$dir/client.sh" "$dir/bin/$name"; done
    export CLIENT PATH="$dir/bin:$PATH"
    trap 'PATH=$path sh "$dir/login.sh"' EXIT  # FLUSH PRIVILEGES empties the cache of passwords
    if [ "$1" = sh ]; then bash -e "$2"; exit; fi
    # Views and triggers of a dump run as their definer, which has to exist.
    LC_ALL=C grep -aoE 'DEFINER=`[^`]+`@`[^`]+`' "$2" | sort -u | while IFS== read -r _ account; do
      echo "CREATE USER IF NOT EXISTS $account ACCOUNT LOCK; GRANT ALL ON *.* TO $account;"
    done | mysql
    # A script may create a user or a database that the part has made for a caller. Those make way, and the file is loaded
    # as it is, by a user of its own. The accounts are restored afterwards.
    has() { printf '%s\n' "$1" | grep -qxF -e "$2"; }
    password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
    echo "CREATE USER IF NOT EXISTS faultline_seed; ALTER USER faultline_seed IDENTIFIED BY '$password';
      GRANT ALL ON *.* TO faultline_seed WITH GRANT OPTION;" | mysql
    MYSQL_USER=faultline_seed MYSQL_PASSWORD=$password
    printf '%s\n' "$NEW_USERS" | sed '/./s/.*/DROP USER IF EXISTS &;/' | mysql
    for database in $(printf '%s\n' "$ACCOUNTS" | cut -d' ' -f2 | sort -u); do
      if has "$NEW_DATABASES" "$database" && [ -z "$(mysql --database="$database" --execute='SHOW TABLES')" ]; then
        mysql --execute="DROP DATABASE \`$database\`"
      fi
    done
    if has "$OWN_DATABASES" "$MYSQL_DATABASE"; then mysql < "$2"; else mysql --database="$MYSQL_DATABASE" < "$2"; fi
    mysql < "$dir/accounts.sql"
run:
  mysql: sh start.sh
ready:                            # the greeting, which the server sends only when it has run accounts.sql
  - { send: "", ok: '^.\x00{3}\n\d+\.' }
setup: sh login.sh
loaders:
  .sql: node "${home}/sql-seed.mjs" mysql ${file} sh "${dir}/load.sh" sql ${file}
  .sh: sh "${dir}/load.sh" sh ${file}
offers:
  url: mysql://${user}:${password}@${address}/${database}
  jdbcUrl: jdbc:mysql://${address}/${database}?user=${user}&password=${password}
knownAs:                          # in the files of other tools
  names: [mariadb]
  images: [mysql, mariadb, mysql-server, percona, percona-server]
  programs: [mysqld, mariadbd, mysqld_safe]
  schemes: [mysql*, mariadb*]
  port: 3306
  service: db
  user: [MYSQL_USER, MARIADB_USER]
  password: [MYSQL_PASSWORD, MARIADB_PASSWORD, MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD]
  database: [MYSQL_DATABASE, MARIADB_DATABASE]
---
# resources/systems/parts/postgresql.yaml
# One PostgreSQL server, for `use: postgresql`. It has the users of its callers, which may do everything and need no password.
system: 1
name: PostgreSQL
nodes: 1
ports: [pg]
speaks: postgresql
programs:
  postgres: "On Debian and Ubuntu: apt install postgresql. On macOS: brew install postgresql@17. Elsewhere: micromamba create -n postgresql -c conda-forge postgresql, then add the bin folder of that environment to PATH."
  initdb: "It comes with PostgreSQL's server."
  psql: { for: [.sql, .sh], get: "It comes with PostgreSQL's server." }
  pg_restore: { for: [.dump], get: "It comes with PostgreSQL's server." }
settings:
  maxConnections: 100
  fsync: true
  synchronousCommit: true         # false: a commit is acknowledged before it is written
values:
  user: app
  password: faultline             # any other one works too
  database: app
  accounts: ${user} ${database}   # it gets a line for each account that callers name
env:
  ACCOUNTS: ${accounts}
files:
  start.sh: |
    set -e
    if [ ! -d data ]; then        # a crash in between leaves no half-made database
      rm -rf new
      initdb --no-sync --auth trust --encoding UTF8 --locale C --username '${user}' new
      echo '${accounts}' | awk '
        $1 != "${user}" && !users[$1]++ { print "CREATE ROLE \"" $1 "\" LOGIN SUPERUSER" }
        $2 !~ /^(postgres|template[01])$/ && !databases[$2]++ { print "CREATE DATABASE \"" $2 "\"" }
      ' | postgres --single -F -D new postgres
      [ ${fsync} = true ] || fallocate --dig-holes new/pg_wal/0* 2> /dev/null || true
      mv new data
    fi
    # A power cut can't take back a write in place. So without fsync, the log is written into holes, not over zeros.
    [ ${fsync} = true ] || set -- -c wal_init_zero=off -c wal_recycle=off
    rm -f data/postmaster.pid     # a killed server may still be in the process table, as a zombie
    # Shared memory is a file in the data folder, so that none stays behind after a crash.
    exec postgres -D data -p ${pg.port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= \
      -c dynamic_shared_memory_type=mmap -c max_connections=${maxConnections} -c fsync=${fsync} -c synchronous_commit=${synchronousCommit} "$@"
run:
  postgres: sh start.sh
unprivileged: [postgres]
ready:                            # a login of the user x. A server that is still starting refuses it with the code 57P03
  - { send: "\0\0\0\x10\0\x03\0\0user\0x\0\0", ok: '^R' }
loaders:
  .sql: &load node "${home}/sql-seed.mjs" postgresql ${file} sh "${home}/postgresql-seed.sh" 127.0.0.1 ${pg.port} ${user} ${database} ${file}
  .sh: *load
  .dump: *load
offers:
  url: postgresql://${user}:${password}@${address}/${database}
knownAs:                          # in the files of other tools
  names: [postgres, pg]
  images: [postgres, postgresql]
  programs: [postgres, postmaster, pg_ctl]
  schemes: [postgres*]
  port: 5432
  service: db
  user: [POSTGRES_USER]
  database: [POSTGRES_DB, POSTGRES_USER]
---
# resources/systems/parts/rabbitmq.yaml
# One RabbitMQ broker, for `use: rabbitmq`. It has guest and the accounts of its callers. `database` is the virtual host.
system: 1
name: RabbitMQ
nodes: 1
ports: [amqp, dist, epmd]
programs:
  rabbitmq-server: "On Debian and Ubuntu: apt install rabbitmq-server. On macOS: brew install rabbitmq. Elsewhere: micromamba create -n rabbitmq -c conda-forge rabbitmq-server, then add the bin folder of that environment to PATH."
settings:
  heartbeat: 60s                  # what the broker proposes to clients
  consumerTimeout: 30m            # it closes a channel whose consumer holds a message for this long
  memoryLimit: 1024MiB            # above it, publishers are blocked
values:
  user: guest
  password: guest
  database: /
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
env:                              # all files are in its folder, and it shares no port with another Erlang program
  ACCOUNTS: ${accounts}
  HOME: ${dir}
  ERL_EPMD_ADDRESS: 127.0.0.1
  ERL_EPMD_PORT: ${epmd.port}
  RABBITMQ_NODENAME: rabbit@localhost
  RABBITMQ_DIST_PORT: ${dist.port}
  RABBITMQ_CONF_ENV_FILE: ${dir}/none.conf
  RABBITMQ_CONFIG_FILE: ${dir}/rabbitmq.conf
  RABBITMQ_ADVANCED_CONFIG_FILE: ${dir}/none.config
  RABBITMQ_ENABLED_PLUGINS_FILE: ${dir}/plugins
  RABBITMQ_MNESIA_BASE: ${dir}/data
  RABBITMQ_LOG_BASE: ${dir}
  RABBITMQ_LOGS: "-"
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -kernel inet_dist_use_interface {127,0,0,1} +S 1 +sbwt none +sbwtdcpu none +sbwtdio none
files:
  plugins: "[]."
  rabbitmq.conf: |
    listeners.tcp.1 = ${amqp}
    heartbeat = ${heartbeat.s}
    consumer_timeout = ${consumerTimeout.ms}
    vm_memory_high_watermark.absolute = ${memoryLimit.bytes}
    load_definitions = ${dir}/definitions.json
  start.sh: |
    set -e
    accounts() { printf '%s\n' "$ACCOUNTS" "guest / guest" | sed 's/"/\\"/g'; }
    users=$(accounts | awk '!seen[$1]++' | sed -E 's|^([^ ]+) [^ ]+ (.*)|{"name":"\1","password":"\2","tags":"administrator"}|' | paste -sd, -)
    hosts=$(accounts | cut -d' ' -f2 | sort -u | sed 's|.*|{"name":"&"}|' | paste -sd, -)
    rights=$(accounts | awk '{ users[$1]; hosts[$2] } END { for (user in users) for (host in hosts) print user, host }' |
      sed -E 's|(.*) (.*)|{"user":"\1","vhost":"\2","configure":".*","write":".*","read":".*"}|' | paste -sd, -)
    printf '{"users":[%s],"vhosts":[%s],"permissions":[%s]}' "$users" "$hosts" "$rights" > definitions.json
    if command -v epmd > /dev/null; then epmd & fi      # otherwise the broker starts it as a daemon
    server=$(command -v rabbitmq-server)
    [ "$server" != /usr/sbin/rabbitmq-server ] || server=/usr/lib/rabbitmq/bin/rabbitmq-server   # Debian's wrapper changes the user
    exec "$server"
run:
  rabbitmq: sh start.sh
readyWithin: 180s                 # its first start needs much processor time
ready:                            # the broker begins the handshake. It listens only when it has started
  - { send: "AMQP\0\0\x09\x01", ok: 'RabbitMQ' }
offers:
  url: amqp://${user}:${password}@${address}/${database}
knownAs:                          # in the files of other tools
  names: [rabbit, amqp]
  images: [rabbitmq]
  programs: [rabbitmq-server]
  schemes: [amqp, pyamqp]
  port: 5672
  service: queue
  user: [RABBITMQ_DEFAULT_USER, RABBITMQ_USERNAME]
  password: [RABBITMQ_DEFAULT_PASS, RABBITMQ_PASSWORD]
  database: [RABBITMQ_DEFAULT_VHOST, RABBITMQ_VHOST]
---
# resources/systems/parts/valkey.yaml
# One Valkey or Redis server, for `use: valkey`.
system: 1
name: Valkey
nodes: 1
ports: [data]
speaks: redis
programs:                         # or: a program that takes the same arguments
  valkey-server: { or: redis-server, get: "On Debian and Ubuntu: apt install redis-server. On macOS: brew install valkey. Elsewhere: micromamba create -n valkey -c conda-forge valkey-server, then add the bin folder of that environment to PATH." }
  valkey-cli: { or: redis-cli, for: [.redis, .txt], get: "On Debian and Ubuntu: apt install redis-tools. Elsewhere, it comes with the server." }
settings:
  persistent: [no, yes]           # no: a restart empties it, as it does a cache
  appendfsync: [everysec, always, no]   # when a persistent server syncs its file; always = before each answer
  maxMemory: 256MiB
  eviction: [allkeys-lru, noeviction, volatile-lru, allkeys-lfu]
files:
  valkey.conf: |
    bind 127.0.0.1
    port ${data.port}
    save ""
    appendonly ${persistent}
    appendfsync ${appendfsync}
    maxmemory ${maxMemory.bytes}
    maxmemory-policy ${eviction}
run:
  valkey: valkey-server valkey.conf
ready:
  - { send: "PING\r\n", ok: '^\+PONG' }
loaders:
  .redis: &load sh "${home}/valkey-seed.sh" ${data.port} ${file}
  .txt: *load
offers:
  url: redis://${address}
knownAs:                          # in the files of other tools
  names: [redis]
  images: [redis, valkey]
  programs: [redis-server, valkey-server]
  schemes: [redis, valkey]
  port: 6379
  service: cache
---
# resources/systems/postgresql-patroni.yaml
# PostgreSQL with Patroni, which promotes a replica when the primary's lock in etcd expires.
system: 1
name: PostgreSQL with Patroni
nodes: 3
ports: [pg, rest, etcd, etcdPeer]
programs:
  patroni: "On Debian and Ubuntu: apt install postgresql patroni. On macOS: brew install postgresql@17, and pip install 'patroni[etcd3,psycopg2-binary]'"
  etcd: "On Debian and Ubuntu: apt install etcd-server. On macOS: brew install etcd"
  psql: { for: [.sql, .sh], get: "It comes with PostgreSQL's server." }
  pg_restore: { for: [.dump], get: "It comes with PostgreSQL's server." }
settings:
  ttl: 30s                        # how long the lock of a silent primary lasts; at least 20s
  loopWait: 10s
  retryTimeout: 10s
  synchronous: false              # true: a write is acknowledged when a replica has it too
rules:
  - { is: loopWait + 2 * retryTimeout <= ttl, because: otherwise a healthy primary can lose its lock }
values:
  members: { all: "${id}=http://${etcdPeer.public}" }
  user: app                       # for services: it may do everything, and needs no password
  password: faultline
  database: app
  accounts: ${user} ${database}   # it gets a line for each account that callers name
  pgPorts: { all: "${pg.port}" }
  pgHosts: { all: 127.0.0.1 }
  stores: { all: "${etcd.public}" }
env:
  ACCOUNTS: ${accounts}
  ETCD_ENABLE_V2: true            # see start.sh. As a flag, etcd 3.6 would refuse it
run:
  etcd: >-
    etcd --name ${id} --data-dir ${dir}/etcd --logger zap --log-level error --pre-vote
    --listen-peer-urls http://${etcdPeer} --initial-advertise-peer-urls http://${etcdPeer.public} --initial-cluster ${members}
    --listen-client-urls http://${etcd} --advertise-client-urls http://${etcd.public}
  patroni: sh start.sh
unprivileged: [patroni]           # PostgreSQL refuses to run as root
children: [postgres]              # Patroni starts it. A fault can name all three: process: postgres
files:
  start.sh: |                     # Debian and Homebrew keep the programs of PostgreSQL outside of PATH
    for folder in /usr/lib/postgresql/*/bin /opt/homebrew/opt/postgresql@*/bin /usr/local/opt/postgresql@*/bin; do PATH="$PATH:$folder"; done
    # Chooses the version of etcd's API, once. With version 3, Patroni 3.0.2 (Debian 12) has a bug: after a partition, the old primary may
    # take the lock from the new one (patroni/patroni#2689). So it gets version 2, unless etcd is 3.6 or newer, which lacks it.
    if ! grep -q ^etcd patroni.yml; then
      api=etcd3
      case "$(patroni --version)" in *" "[12].* | *" 3.0."[012])
        ask='import http.client as h; c = h.HTTPConnection("${etcdPeer}"); c.request("GET", "/version"); print(c.getresponse().read())'
        command -v python3 > /dev/null || { echo "Error: python3 is not in PATH." >&2; exit 1; }
        until version=$(python3 -c "$ask" 2> /dev/null); do sleep 0.2; done
        case "$version" in *'"etcdserver":"3.'[45].*) api=etcd ;; esac
      esac
      echo "$api: { hosts: '${stores}' }" >> patroni.yml
    fi
    exec patroni patroni.yml
  setup.sh: |                     # Patroni passes the address of the new database
    set -e
    psql -qc 'CREATE TABLE kv (key text PRIMARY KEY, value text)' "$1"
    echo '${accounts}' | awk '
      $1 != "postgres" && !users[$1]++ { print "CREATE ROLE \"" $1 "\" LOGIN SUPERUSER;" }
      $2 !~ /^(postgres|template[01])$/ && !databases[$2]++ { print "CREATE DATABASE \"" $2 "\";" }
    ' | psql -q "$1"
  patroni.yml: |
    scope: faultline
    name: ${id}
    restapi: { listen: "${rest}", connect_address: "${rest.public}" }
    bootstrap:
      dcs:
        ttl: ${ttl.s}
        loop_wait: ${loopWait.s}
        retry_timeout: ${retryTimeout.s}
        synchronous_mode: ${synchronous}
        postgresql: { use_pg_rewind: true }
      initdb: [{ encoding: UTF8 }, data-checksums]
      post_init: sh "${dir}/setup.sh"
    postgresql:
      listen: "${pg}"
      connect_address: "${pg.public}"
      data_dir: ${dir}/data
      pgpass: ${dir}/pgpass
      basebackup: { checkpoint: fast }    # otherwise a new replica waits 100 s for a checkpoint
      parameters: { unix_socket_directories: "${dir}", dynamic_shared_memory_type: mmap }
      pg_hba: [local all all trust, host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
      authentication:
        superuser: { username: postgres, password: faultline }
        replication: { username: replicator, password: faultline }
        rewind: { username: rewinder, password: faultline }
readyWithin: 120s
ready:                            # both replicas have copied the database, and stream
  - { port: rest, http: GET /cluster, ok: '("role": "(sync_standby|replica)", "state": "(running|streaming)".*){2}' }
status: { port: rest, http: GET /patroni, leader: '"state": "running".*"role": "(master|primary)"', follower: '"role"', term: '"timeline": (\d+)' }
loaders:
  .sql: &load node "${home}/parts/sql-seed.mjs" postgresql ${file} sh "${home}/parts/postgresql-seed.sh" ${pgHosts} ${pgPorts} ${user} ${database} ${file}
  .sh: *load
  .dump: *load
knownAs: { names: [patroni] }
offers:                           # for services that use it
  url: postgresql://${user}:${password}@${address}/${database}
  servers: { all: "${pg}" }
  multiHostUrl: postgresql://${user}:${password}@${servers}/${database}?target_session_attrs=read-write
client:                           # in Patroni's own Python, which has a driver for PostgreSQL
  port: pg
  program: sh -c 'exec $(sed -n "1s/^#!//p" "$(command -v patroni)") "$0"' ${home}/postgresql-client.py
  copies: 1
  atOnce: 20
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, settings: { synchronous: true } }
---
# resources/systems/shop-valkey-postgresql.yaml
# The example shop on real Valkey and PostgreSQL. shop.yaml explains the settings.
system: 1
name: Shop on Valkey and PostgreSQL
settings:
  payTimeout: 1s
  payRetries: 0
  payReplicas: 1
  payKeepAlive: true              # false: each call opens a connection, so calls take turns among the replicas
  breaker: false
  workers: 20
  gatewayTimeout: 5s
  gatewayRetries: 0
  health: [shallow, deep]
  coalesce: true
services:
  gateway:
    run: node shop/gateway.mjs
    env:
      ORDERS_URL: http://${orders}
      STOCK_URL: http://${stock}
      TIMEOUT_MS: ${gatewayTimeout.ms}
      RETRIES: ${gatewayRetries}
    ready: GET /health
  orders:
    run: node shop/orders.mjs
    env:
      STOCK_URL: http://${stock}
      PAYMENTS_URL: http://${payments}
      DATABASE_URL: postgres://shop@${db}/shop
      PAY_TIMEOUT_MS: ${payTimeout.ms}
      PAY_RETRIES: ${payRetries}
      PAY_KEEP_ALIVE: ${payKeepAlive}
      BREAKER: ${breaker}
      WORKERS: ${workers}
      HEALTH: ${health}
    ready: GET /health
  stock:
    run: node shop/stock.mjs
    env:
      CACHE_URL: redis://${cache}
      DATABASE_URL: postgres://shop@${db}/shop
      COALESCE: ${coalesce}
      HEALTH: ${health}
    ready: GET /health
  payments: { run: node shop/payments.mjs, replicas: "${payReplicas}", ready: GET /health }
  cache: { use: valkey }
  db: { use: postgresql }
lists:
  item: [tea, coffee, cocoa, honey]
requests:
  order: { http: POST /orders, json: { item: "${item}" }, ok: 201, has: { status: paid, item: "${item}" }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}", status: paid } }
  browse: { http: "GET /products/${item}", has: [price, { item: "${item}" }] }
promises:
  needs: { order: [orders, stock, payments, db], view: [orders, db], browse: [stock] }
remedies:
  - { prevents: degraded, in: [orders-silent, stock-silent, db-silent], settings: { gatewayTimeout: 1500ms } }
---
# resources/systems/shop.yaml
# An example shop, which runs with nothing installed. Its settings switch common weaknesses on and off.
#   gateway → orders → payments
#      └────────┴────→ stock → cache
system: 1
name: Shop
settings:
  payTimeout: 1s                  # how long orders waits for payments; 0s waits for ever
  payRetries: 0
  payReplicas: 1
  payKeepAlive: true              # false: each call opens a connection, so calls take turns among the replicas
  breaker: false                  # true: after five failures in a row, orders stops calling payments for 2 s
  workers: 20                     # requests that orders works on at the same time
  gatewayTimeout: 5s
  gatewayRetries: 0
  health: [shallow, deep]         # deep: a service is healthy only if its dependencies are
  coalesce: true                  # misses of the cache for the same product share one query
services:
  gateway:
    run: node shop/gateway.mjs
    env:
      ORDERS_URL: http://${orders}
      STOCK_URL: http://${stock}
      TIMEOUT_MS: ${gatewayTimeout.ms}
      RETRIES: ${gatewayRetries}
    ready: GET /health
  orders:
    run: node shop/orders.mjs
    env:
      STOCK_URL: http://${stock}
      PAYMENTS_URL: http://${payments}
      ORDERS_FILE: ${dir}/orders.jsonl
      PAY_TIMEOUT_MS: ${payTimeout.ms}
      PAY_RETRIES: ${payRetries}
      PAY_KEEP_ALIVE: ${payKeepAlive}
      BREAKER: ${breaker}
      WORKERS: ${workers}
      HEALTH: ${health}
    ready: GET /health
  stock:
    run: node shop/stock.mjs
    env:
      CACHE_URL: redis://${cache}
      COALESCE: ${coalesce}
      HEALTH: ${health}
    ready: GET /health
  payments: { run: node shop/payments.mjs, replicas: "${payReplicas}", ready: GET /health }
  cache: { run: node shop/cache.mjs }
lists:
  item: [tea, coffee, cocoa, honey]
requests:                         # an answer is good if its status and its content are right
  order: { http: POST /orders, json: { item: "${item}" }, ok: 201, has: { status: paid, item: "${item}" }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}", status: paid } }
  browse: { http: "GET /products/${item}", has: [price, { item: "${item}" }] }
promises:                         # for a check-up
  needs: { order: [orders, stock, payments], view: [orders], browse: [stock] }
remedies:
  - { prevents: degraded, in: [orders-silent, stock-silent], settings: { gatewayTimeout: 1500ms } }
---
# resources/systems/ticket-shop.yaml
# An example shop for tickets, on real PostgreSQL and Valkey. It answers well, and has four bugs that lose or repeat work.
# Each setting below is the remedy for one of them. `faultline calls ticket-shop` finds all four.
# orders calls payments and queues a job for the mailer. All three write to db.
system: 1
name: Ticket shop
settings:
  idempotencyKey: false           # false: a charge that is sent again is made again
  transaction: false              # false: an order can be stored without its ticket
  outbox: false                   # false: work that fails after the order is stored is forgotten
  acknowledge: false              # false: a job leaves the queue before it is done, and dies with its worker
  printTime: 20ms                 # how long the mailer works on a job
services:
  orders:
    run: node ticket-shop/orders.mjs
    env:
      DATABASE_URL: ${db.url}
      QUEUE_URL: ${queue.url}
      PAYMENTS_URL: http://${payments}
      IDEMPOTENCY_KEY: ${idempotencyKey}
      TRANSACTION: ${transaction}
      OUTBOX: ${outbox}
    ready: GET /health
  payments:
    run: node ticket-shop/payments.mjs
    env: { DATABASE_URL: "${db.url}" }
    ready: GET /health
  mailer:
    run: node ticket-shop/mailer.mjs
    port: none
    env:
      DATABASE_URL: ${db.url}
      QUEUE_URL: ${queue.url}
      ACKNOWLEDGE: ${acknowledge}
      PRINT_MS: ${printTime.ms}
    ready: { logs: waiting for jobs }
  migrate: { run: node ticket-shop/migrate.mjs, once: true, env: { DATABASE_URL: "${db.url}" } }
  db: { use: postgresql }
  queue: { use: valkey, settings: { persistent: yes, eviction: noeviction } }
requests:
  order:                          # a user who tries again sends the same key
    http: POST /orders
    headers: { Idempotency-Key: "${uuid}" }
    json: { show: opera }
    ok: 201
    has: { status: confirmed }
    keep: id
  view: { http: "GET /orders/${id}", has: { id: "${id}", tickets: 1 } }
checks:                           # for runs with a load; call by call needs none
  charged-once: { each: order, atMostOnce: { sql: "select * from charges where order_id = ${uuid}", in: db } }
  orders-are-whole: { finally: { sql: select count(*) from orders where id not in (select order_id from tickets), in: db, is: 0 } }
  ticket-is-mailed: { each: order, then: { http: "GET /orders/${id}", has: { mailed: true } }, within: 20s }
---
# resources/systems/valkey-sentinel.yaml
# Valkey or Redis with Sentinel, which promotes a replica when the primary is down.
system: 1
name: Valkey with Sentinel
nodes: 3
ports: [data, sentinel]
programs:                         # or: a program that takes the same arguments
  valkey-server: { or: redis-server, get: "On Debian and Ubuntu: apt install redis-server redis-sentinel. On macOS: brew install valkey. Elsewhere: micromamba create -n valkey -c conda-forge valkey-server, then add the bin folder of that environment to PATH." }
  valkey-sentinel: { or: redis-sentinel, get: "On Debian and Ubuntu: apt install redis-sentinel. Elsewhere, it comes with valkey-server." }
  valkey-cli: { or: redis-cli, for: [.redis, .txt], get: "On Debian and Ubuntu: apt install redis-tools. Elsewhere, it comes with the server." }
settings:
  downAfter: 5s                   # a primary that is silent for so long is replaced
  failoverTimeout: 5s
  minReplicas: 0                  # a primary with fewer connected replicas refuses writes
  appendfsync: [everysec, always, no]   # when the append-only file is synced; always = before each answer
rules:
  - { is: nodes == 3, because: its quorum and its check for readiness count on three Sentinels }
values:
  follows: { n1: "", else: "replicaof 127.0.0.1 ${n1.data.public.port}" }
files:
  valkey.conf: |
    bind 127.0.0.1
    port ${data.port}
    replica-announce-ip 127.0.0.1
    replica-announce-port ${data.public.port}
    ${follows}
    appendonly yes
    appendfsync ${appendfsync}
    # By default, a primary waits 5 s for further replicas before it sends its data.
    repl-diskless-sync-delay 0
    min-replicas-to-write ${minReplicas}
    min-replicas-max-lag 2
  sentinel.conf: |
    bind 127.0.0.1
    port ${sentinel.port}
    sentinel announce-ip 127.0.0.1
    sentinel announce-port ${sentinel.public.port}
    sentinel monitor lab 127.0.0.1 ${n1.data.public.port} 2
    # Sentinel would find the replicas itself, but looks for them only every 10 s.
    sentinel known-replica lab 127.0.0.1 ${n2.data.public.port}
    sentinel known-replica lab 127.0.0.1 ${n3.data.public.port}
    sentinel down-after-milliseconds lab ${downAfter.ms}
    sentinel failover-timeout lab ${failoverTimeout.ms}
run:
  valkey: valkey-server valkey.conf
  sentinel: valkey-sentinel sentinel.conf
ready:                            # every Sentinel knows both replicas and both other Sentinels
  - { port: sentinel, send: "SENTINEL MASTER lab\r\n", ok: 'num-slaves\r\n\$1\r\n2.*num-other-sentinels\r\n\$1\r\n2\r' }
  # A replica has been synchronized: just now, or before its restart if it has keys.
  - { port: data, send: "INFO\r\n", ok: 'role:master\r|master_link_status:up\r|db0:keys=' }
status:                           # the server itself: it takes writes until Sentinel demotes it, whatever Sentinel says
  port: data
  send: "INFO replication\r\n"
  leader: 'role:master\r'
  follower: 'role:slave\r'
loaders:
  .redis: &load sh "${home}/parts/valkey-seed.sh" ${data.port} ${file}
  .txt: *load
knownAs: { names: [sentinel, redis-sentinel] }
offers:                           # for services that use it
  url: redis://${address}
  sentinels: { all: "${sentinel}" }
  master: lab
client:
  port: data
  write: { send: "SET ${key} ${value}\r\n", ok: '^\+OK' }
  read: { send: "GET ${key}\r\n", ok: '^\$\d+\r\n(.*)\r\n$', absent: '^\$-1' }
  elsewhere: '^-(READONLY|LOADING|MASTERDOWN|NOREPLICAS)'
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, in: power-cut, settings: { appendfsync: always } }
  - { prevents: outage, in: crash-leader, settings: { downAfter: 1s } }
---
# own/orders.yaml
system: 1
name: Orders
services:
  web: { run: node web.mjs, env: { REDIS_URL: "${redis.url}", PAY_URL: "http://${pay}" }, ready: GET /health }
  pay: { run: node pay.mjs }
  worker: { run: node worker.mjs, port: none, env: { REDIS_URL: "${redis.url}" } }
  redis: { use: valkey }
requests:
  order: { to: web, http: "POST /orders/${uuid}" }
checks:
  order-is-kept: { each: order, then: "GET /orders/${uuid}", within: 10s }
  drained: { finally: { redis: LLEN jobs, in: redis, is: 0 }, within: 1m, by: worker }
accepted:
  - { weakness: single-point:web, because: Production runs three replicas }
  - { weakness: long-wait:web->pay, finding: degraded, because: The new client comes in March }
