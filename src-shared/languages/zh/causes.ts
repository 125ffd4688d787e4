/** The texts about causes: their names, and the remedies for those that the diagnosis can find. */
import { type Affected, ROUND_TRIPS_MIN } from '../../vocabulary/diagnosis'
import type * as en from '../en/causes'
import { listed } from './grammar'

export const causeNames: typeof en.causeNames = {
  'disk-full': '磁盘写满',
  'disk-error': '磁盘故障',
  crash: '进程崩溃',
  pause: '进程挂起',
  cpu: 'CPU 打满',
  machine: '整机变慢',
  'slow-disk': '慢盘',
  flapping: '链路闪断',
  partition: '网络分区',
  bandwidth: '带宽不足',
  jitter: '延迟抖动',
  latency: '网络延迟',
  'error-answers': '依赖报错',
  'no-answer': '依赖无响应',
  membership: '成员变更',
  'stuck-clients': '客户端仍连着旧主',
  'retry-storm': '重试风暴',
  overload: '过载',
  metastable: '亚稳态过载',
  'bad-change': '有问题的变更',
  'exhausted-pool': '连接池耗尽',
  'cold-cache': '缓存未预热',
  'stuck-worker': '后台任务卡住',
  duplicates: '重复处理',
}

const linksText = (links: readonly string[]): string =>
  links.length > 2 ? '这些链路' : listed(links.map((link) => link.replace('->', '→')))

type Place = Affected & { detail: string | null }

/** Chooses advice by what a majority needs. `leaders` could lead without anything affected; absent = not known. */
function byQuorum(
  { leaders }: Place,
  advice: { some: (leaders: string) => string; none: string; unknown: string },
): string {
  if (leaders === undefined) return advice.unknown
  return leaders.length === 0 ? advice.none : advice.some(listed(leaders, 'or'))
}

/** Whether both ends of each affected link reach a majority without it, so that the leadership doesn't matter. */
const canStay = ({ links, leaders = [] }: Place): boolean =>
  links.flatMap((link) => link.split('->')).every((end) => end === 'client' || leaders.includes(end))

export const remedies: typeof en.remedies = {
  'disk-full': () => ['先腾出该卷的空间，再启动节点。', '千万不要删 WAL：集群还要用到里面的日志和投票记录。'],
  'disk-error': (place) => [
    byQuorum(place, {
      some: () => '把该节点移出集群并换盘。已提交的日志在其他节点上都有。',
      none: '多数派已经不在，无法移除成员。把该节点的数据拷到好盘上，再从那里启动。',
      unknown: '如果其余节点仍构成多数派，就移除该节点并换盘：已提交的日志它们都有。',
    }),
  ],
  crash: (place) => [
    `重新拉起 ${listed(place.nodes)}，并查看日志末尾的退出原因。`,
    byQuorum(place, {
      some: () => '多数派还在，服务会自行恢复，其他节点不要动。',
      none: '多数派已经不在，至少再恢复一个节点才能写入。',
      unknown: '只要多数派还在，服务会自行恢复，其他节点不要动。',
    }),
  ],
  pause: ({ nodes }) => [
    `查清是什么挂起了 ${listed(nodes)}：信号、虚拟化平台还是调试器。然后恢复或结束该进程。`,
    '旧 leader 恢复运行后，会有片刻仍以为自己是 leader。用线性一致读可以避免读到旧数据。',
  ],
  cpu: (place) => [
    byQuorum(place, {
      some: (leaders) => `如果 leader 在 ${listed(place.nodes, 'or')} 上，先切到 ${leaders}，再查谁在吃 CPU。`,
      none: `查清谁在吃 ${listed(place.nodes)} 的 CPU。切 leader 没有用：任何多数派都绕不开受影响的节点。`,
      unknown: `先把 leader 从 ${listed(place.nodes)} 切走，再查谁在吃 CPU。`,
    }),
    '只有当这种负载是常态时，才调大选举超时。',
  ],
  machine: () => [
    '所有节点同时变慢，先查本机或宿主机上还跑着什么。',
    '处理完再重跑一次。在那之前，延迟数据说明不了磁盘和链路的问题。',
  ],
  'slow-disk': (place) => [
    byQuorum(place, {
      some: (leaders) =>
        `如果 leader 在 ${listed(place.nodes, 'or')} 上，切到 ${leaders}：多数派的盘都正常，请求不用等慢盘。`,
      none: '切 leader 没有用：任何多数派都绕不开受影响的节点，写入只能等它。',
      unknown: `如果 leader 在 ${listed(place.nodes, 'or')} 上，先切走。只有多数派的盘都正常时才有效。`,
    }),
    place.nodes.length > 1
      ? '查这些盘的共同点：同一台宿主机、同一个卷，还是同时在跑备份。'
      : '再查还有谁在写这块盘。如果没有，就换盘。',
  ],
  flapping: (place) => [
    byQuorum(place, {
      some: () => `查清原因之前，先把 ${linksText(place.links)} 关掉。一直断开只触发一次选举，反复闪断会触发很多次。`,
      none: `尽快查清原因，但不要关掉 ${linksText(place.links)}：没有它就凑不齐多数派。`,
      unknown: `如果关掉后多数派仍然连通，就先把 ${linksText(place.links)} 关掉再查原因。一直断开只触发一次选举，反复闪断会触发很多次。`,
    }),
    '开启 PreVote，避免重新连上的节点打断集群。',
  ],
  partition: (place) => {
    const restore = `恢复链路${place.detail === null ? '' : `（${place.detail}）`}。`
    return [
      byQuorum(place, {
        some: (leaders) =>
          `${restore}${canStay(place) ? '在此之前，每个节点都还能连到多数派，无需切流。' : `在此之前，把客户端流量切到多数派一侧，那边可由 ${leaders} 当 leader。`}`,
        none: `${restore}在此之前，哪一侧都凑不齐多数派，无法写入。`,
        unknown: `${restore}在此之前，把客户端流量切到多数派一侧。`,
      }),
      '开启 PreVote 和 CheckQuorum：失去多数派的 leader 会主动退位，被隔离的节点也不会打断集群。',
    ]
  },
  bandwidth: ({ links }) => [
    `查清谁占满了 ${linksText(links)} 的带宽，或者扩容。在此之前，避免走这条链路传快照。`,
    '多保留一些日志，让重新加入的节点不必拉快照；重启节点要一个一个来。',
  ],
  jitter: ({ links }) => [
    `查清 ${linksText(links)} 所在路径上还有哪些流量，看突发时间是否吻合。`,
    `选举超时设为最慢往返时间的 ${ROUND_TRIPS_MIN} 倍，抖动就不会触发选举。`,
  ],
  latency: (place) =>
    place.links.every((link) => link.startsWith('client->'))
      ? ['延迟出在客户端到集群这一段。排查这段路径，并按“请求速率 × 延迟”设置连接池大小。']
      : [
          byQuorum(place, {
            some: (leaders) =>
              canStay(place)
                ? '无论谁当 leader，都能走其他链路连到多数派，写入不受影响。'
                : `让 ${leaders} 当 leader，这样到多数派的链路都是快的。`,
            none: '切 leader 没有用：任何多数派都绕不开慢链路。查清是什么拖慢了它们。',
            unknown: '如果有节点到多数派的链路都快，就让它当 leader。',
          }),
          `如果延迟降不下来，就把选举超时调到 ${ROUND_TRIPS_MIN} 个往返时间。`,
        ],
  'error-answers': ({ links }) => [
    `查看被调用服务的日志，并检查它前面的代理：${linksText(links)}。`,
    '只重试可以安全重复的调用，并在持续失败时用熔断器停止调用。',
  ],
  'no-answer': ({ links }) => [
    `检查是否还能连通：${linksText(links)}。可能是网络中断，也可能是响应慢于调用方的超时。`,
    '给调用方设置比它自己的客户端更短的超时，并加上熔断或降级。',
  ],
  membership: ({ nodes }) => [
    `启动 ${listed(nodes)} 或其他投票成员，直到凑齐多数派。没有多数派就无法变更成员。`,
    '下次先移除故障成员，再把新成员以 learner 身份加入，等它追上日志后再给投票权。',
  ],
  'stuck-clients': ({ nodes }) => [
    `重启 ${listed(nodes)} 或断开它的连接，让客户端去找新主。它在故障切换之后确认的写入可能已经丢失。`,
    '让客户端跟随故障切换，或者让失去副本的节点拒绝写入。',
  ],
  'retry-storm': () => [
    '把重试限制在请求量的十分之一以内，并加上指数退避和随机抖动。',
    '如果风暴不停，就先限流，直到平息。',
  ],
  overload: () => ['限流或扩容。如果请求在排队等连接，把连接池设为“请求速率 × 延迟”。'],
  metastable: () => ['把流量压到远低于正常水平，等队列排空，再慢慢放量。'],
}

export const remediesWithoutRaft: typeof en.remediesWithoutRaft = {
  crash: (place) => remedies.crash(place).slice(0, 1),
  pause: (place) => remedies.pause(place).slice(0, 1),
  cpu: ({ nodes }) => [`查清是什么占用了 ${listed(nodes)} 的 CPU。`],
  flapping: ({ links }) => [`排查反复中断的链路：${linksText(links)}。`],
  partition: ({ detail }) => [`恢复这些链路${detail === null ? '' : `（${detail}）`}。`],
  bandwidth: ({ links }) => [`排查带宽占用或扩容：${linksText(links)}。`],
  jitter: (place) => remedies.jitter(place).slice(0, 1),
  latency: (place) =>
    place.links.every((link) => link.startsWith('client->'))
      ? remedies.latency(place)
      : ['排查这些链路的延迟来源。如果延迟无法消除，请确认系统的各项超时留有余量。'],
}

export const remediesAfterwards: typeof en.remediesAfterwards = {
  'disk-full': (place) => ['查清是什么写满了该卷。', ...remedies['disk-full'](place).slice(1)],
  crash: ({ nodes }) => [`查看 ${listed(nodes)} 崩溃前的日志。`],
  pause: ({ nodes }) => [`查清是什么暂停了 ${listed(nodes)}，例如信号、虚拟化层或调试器。`],
  partition: ({ detail }) => [`查清链路中断的原因${detail === null ? '' : `（${detail}）`}。`],
  membership: (place) => remedies.membership(place).slice(1),
}
