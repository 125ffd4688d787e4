/** The notes beside settings for other systems. */
import type * as en from '../en/pasting'

export const pasting: typeof en.pasting = {
  etcd: {
    timeouts: (least, most, leastMs, mostMs) => `超时为 ${least}～${most} 个心跳间隔，即 ${leastMs}～${mostMs} ms。`,
    differs: (shortestMs, longestMs) => `与实测的 ${shortestMs}～${longestMs} ms 不同。`,
    tooLong: 'etcd 不接受超过 50 s 的选举超时。',
    allMembers: '所有成员请用相同的值。',
  },
  multiplier: (seconds, bound) =>
    `节点与 leader 失联 ${seconds}～${3 * seconds} s 后发起选举。${bound === null ? '' : bound === 'least' ? '不能再小。' : '不能再大。'}`,
  consul: '如果文件中已有 performance 块，只加里面那一行。',
  vault: { name: 'Vault（集成存储）', place: '把这一行加到已有的 storage "raft" 块中。' },
  cockroach: (ticks, isDefault) =>
    `在每个节点上设置这个环境变量。超时为 ${ticks / 2}～${ticks} s。${isDefault ? '这是默认值，再小的话，一次心跳延迟就会触发选举。' : ''}23.1 之前的版本 tick 更短，不要设置。使用 leader lease 时它不起作用，故障由 store liveness（3 s）发现。`,
  hashicorp: (leastMs, mostMs) => `节点与 leader 失联 ${leastMs}～${mostMs} ms 后发起选举。`,
  kafka: (waitMs) =>
    `用于所有 controller。fetch 超时用来发现 leader 故障，其中包含一次 fetch 最长等待的 ${waitMs} ms。`,
  mongo: '在主节点的 shell 中执行。超时要容得下两次心跳，间隔 2 s。',
  sentinel:
    '对每个 Sentinel 各执行一次，换成它的端口，以及 sentinel monitor 那一行中的名称。立即生效，Sentinel 会把它写回配置文件。此外还要加上投票和提升副本的时间。',

  tikv: {
    step: (number) => `TiKV（第 ${number} 步，共 2 步）`,
    allStores: '所有 store 请用相同的值。',
    first: '先用它重启所有 store，再做第 2 步。否则新 leader 选出期间，旧 leader 会返回旧数据。',
    second: '所有 store 都用上第 1 步的配置后，再换成这几行，并再次重启所有 store。',
    place: '如果文件中已有 [raftstore]，只加它下面的几行。',
    timeouts: (leastS, mostS) => `超时为 ${leastS}～${mostS} s。`,
  },
}
