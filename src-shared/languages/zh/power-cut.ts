/** The power cut: its help, what it has dropped, and why it can't be simulated. */
import type * as en from '../en/power-cut'

export const powerCut: typeof en.powerCut = {
  help: '杀掉节点进程，丢弃其目录中尚未落盘的数据，故障结束时或更早重启',
  everyday: ['断电', '拔电源', '没有 fsync'],
  caution:
    '需要 Linux 和 ext4。没有丢数据并不能证明安全：未同步的原地覆盖、文件名以及已同步块的剩余部分在这里都会保留，真实断电时却可能丢失',
  restart: '从杀掉进程到重启的时间；默认为整个故障期间',
  dropped: (who, bytes) =>
    `${who} 已断电；${bytes === 0 ? '没有发现未同步的数据，因此这只是一次普通的崩溃' : `丢弃了 ${bytes.toLocaleString('zh')} 字节未同步的数据`}`,
  summary: (cuts, bytes, hasLoss) =>
    `${cuts === 1 ? '断电' : `${cuts} 次断电共`}丢弃了 ${bytes.toLocaleString('zh')} 字节未同步的数据。${hasLoss ? '' : '没有丢数据并不能证明安全：真实断电可能丢得更多，例如未同步的原地覆盖和文件名。'}`,
  plainCrash: (cuts) =>
    `${cuts === 1 ? '断电' : `${cuts} 次断电都`}没有发现可丢弃的未同步数据，因此只相当于普通的崩溃。真实断电可能丢得更多，例如未同步的原地覆盖和节点目录之外的数据。`,
  flushed: '断电前不久，其他程序或内核刷写了整个磁盘，从未同步过的数据也因此保存了下来',
  afterFlush: '请在没有其他程序调用 sync 或向这块磁盘大量写入时重新运行。',
  droppedLabel: '丢弃的未同步字节数',
  running: (node) => `还没来得及丢弃未同步的数据，${node} 就被重新启动了`,
  notOurs: (service) => `${service} 不是由 Faultline 启动的，因此无法让它断电。`,
  notExported: '只有 Faultline 能丢弃节点未同步的数据；崩溃会保留这些数据',
  refusal: {
    notLinux: '只能在使用 ext4 的 Linux 上模拟断电。在这里请改用 crash 故障，它会保留未同步的数据。',
    notExt4: (folder) =>
      `只能在 ext4 上模拟断电，而 ${folder} 位于其他文件系统。请把 FAULTLINE_DATA 设为 ext4 上的目录。`,
    notDelayed: (folder) =>
      `无法在 ${folder} 中模拟断电：它的文件系统不显示哪些数据尚未同步。请把 FAULTLINE_DATA 设为使用默认挂载选项的 ext4 上的目录。`,
    noFilefrag: '模拟断电需要 filefrag 程序，但没有找到。请安装 e2fsprogs 软件包。',
    failed: (folder, reason) => `无法在 ${folder} 中模拟断电：${reason}`,
    notPrepared: '这次运行没有为断电做准备。请把该故障写入计划，或使用自由实验。',
  },
}
