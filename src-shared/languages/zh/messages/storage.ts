/** Chinese for the English messages about the database, the data folder and what a killed engine leaves there. */
import { messagesOf } from '../../typed'

export const storage = messagesOf({
  '{1} belongs to another user. Set XDG_RUNTIME_DIR to a folder of your own.':
    '{1} 属于其他用户。请把 XDG_RUNTIME_DIR 设为自己的目录。',
  '{1}: {2}: the file is damaged or not a database ({3})': '{1}：{2}：文件已损坏，或者不是数据库（{3}）',
  'Move {1} and its -wal and -shm files to another folder. Faultline creates a new database at the next start. Saved reports are not affected.':
    '把 {1} 及其 -wal、-shm 文件移到别的目录，下次启动时会新建数据库。已保存的报告不受影响。',
  '{1}: {2}: another process kept the database locked for more than 5 s': '{1}：{2}：其他进程锁住数据库超过 5 s',
  'Close other programs that use the file, then try again.': '关闭使用该文件的其他程序后重试。',
  '{1}: {2}: the disk is full': '{1}：{2}：磁盘已满',
  'Free some space, then try again.': '腾出一些空间后重试。',
  'Check that the folder exists and is writable, or set FAULTLINE_DATA to another folder.':
    '检查目录是否存在且可写，或把 FAULTLINE_DATA 设为其他目录。',
  '{1}: creating its folder: {2}': '{1}：创建目录：{2}',
  'Set FAULTLINE_DATA to a folder that is writable.': '请把 FAULTLINE_DATA 设为可写的目录。',
  '{1} was written by a newer version of Faultline (schema {2}; this version supports up to {3})':
    '{1} 由更新版本的 Faultline 写入（schema {2}，当前版本最高支持 {3}）',
  'Use the newer version, or return to the state before the update: quit Faultline, move {1} and its -wal and -shm files to another folder, and rename {2} to {3}.':
    '请使用新版本；或者恢复到升级前：退出 Faultline，把 {1} 及其 -wal、-shm 文件移到别的目录，再把 {2} 改名为 {3}。',
  'Use the newer version, or set FAULTLINE_DATA to another folder.': '请使用新版本，或把 FAULTLINE_DATA 设为其他目录。',
  'run {1} is no longer in the database': '数据库中已没有运行 {1}',
  'The new folder {1} is locked by another process.': '新目录 {1} 被其他进程锁住。',
  'pid {1} still exists {2} ms after SIGKILL': 'SIGKILL 之后 {2} ms，进程 {1} 仍然存在',
  '{1} to pid {2}: {3}': '向进程 {2} 发送 {1}：{3}',
  "it can't be read ({1}). End what is left by hand, then delete the folder":
    '无法读取（{1}）。请手动结束残留的进程，再删除该目录',
  "{1} lines can't be read (another version?). End what is left by hand, then delete the folder":
    '有 {1} 行无法读取（可能来自其他版本）。请手动结束残留的进程，再删除该目录',
  'unrecorded process': '未登记的进程',
  'there is no comparison {1}': '没有对比 {1}',
  '{1} contains no run {2}': '{1} 中没有运行 {2}',
  'there is not enough free space': '可用空间不足',
  'storing elections': '保存选举结果',
  'listing comparisons': '列出对比',
  'listing repeats': '列出重复运行',
  'listing runs': '列出运行记录',
  'reading traces': '读取链路追踪',
  'saving key figures': '保存关键指标',
  'storing records': '写入记录',
  'deleting records': '删除原始记录',
  'freeing space': '释放空间',
})
