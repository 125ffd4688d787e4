/** The texts of the drills on the bookshop. */
export const bookshop: Readonly<Record<string, string>> = {
  'Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets more calls than customers make.':
    '顾客在这里浏览图书、下单、查看订单。每笔订单只扣一次款，收据在 10 秒内寄出。stock 有两个副本，其中一个是主节点。审计程序会把每笔订单查看两次，所以 orders 收到的调用比顾客发出的多。',
  'Head of sales': '销售负责人',
  'Catalog team': '图书目录团队',
  'Orders team': '订单团队',
  'Sort the reviews by date': '评论按日期排序',
  'Receipts with pictures of the covers': '收据附上封面图片',
  'Fail fast when db hangs': 'db 卡住时快速失败',
  'Halve the pool, to spare the database': '连接池减半，减轻数据库的负担',
  'Retry charges that get no answer': '扣款没有响应时重试',
  'Customers can browse, but they get an error when they order.': '顾客能浏览，但一下单就报错。',
  'The pages of our books take seconds to load, or they show an error.': '图书页面要好几秒才打开，或者直接报错。',
  'Compare what users get now with the start of the drill.': '把用户现在得到的结果和演练刚开始时比一比。',
  'A release of orders breaks every order without a coupon': 'orders 的新版本让所有不带优惠券的订单失败',
  'Renew the certificate': '更新证书',
  'Support coupons': '支持优惠券',
  'Our tests were green. Give us half an hour, and we will look for the bug.':
    '我们的测试都通过了。给我们半小时，我们找找 bug。',
  'Find the request that fails, and read the log of the last service that it reaches.':
    '找出失败的请求，看看它最后到达的那个服务的日志。',
  'Compare the time of the first error with the recent changes.': '把第一个错误出现的时间和近期变更对一对。',
  'The errors began with version 4.0 of orders.': '错误是从 orders 4.0 上线时开始的。',
  'Version 4.0 of orders expected a coupon in each order. No customer had one, so every order failed.':
    'orders 4.0 要求每笔订单都带优惠券，而顾客都没有，于是每笔订单都失败了。',
  'Roll back the release. A restart starts the same code again.': '回滚这次发布。重启只会再次启动同样的代码。',
  'Ask first what has changed. Roll back, and look for the bug afterwards.': '先问最近改了什么。先回滚，再找 bug。',
  'Bookshop, day 1': '书店：第 1 天',
  'A campaign brings more readers than catalog can serve': '促销带来的读者超出了 catalog 的处理能力',
  'Update the base image': '升级基础镜像',
  "This is the best hour of our year. Please don't turn customers away!":
    '这是我们一年里生意最好的一小时，千万别把顾客挡在门外！',
  'Compare the rate of requests with the start of the drill.': '把请求量和演练刚开始时比一比。',
  'Find the service that is slow while its own calls are fast, and ask it for its status.':
    '找出自己慢、对下游的调用却很快的服务，看看它的状态。',
  'All replicas of catalog are busy, and there are spare ones.': 'catalog 的副本全都忙不过来，而它还有备用副本。',
  'A campaign tripled the requests. Three replicas of catalog render 50 pages a second, and readers asked for 63.':
    '一场促销让请求涨到三倍。catalog 的三个副本每秒能渲染 50 个页面，而读者要 63 个。',
  'Add replicas to catalog. Shedding load helps too, but it turns customers away.':
    '给 catalog 扩容。限流也管用，但会把顾客挡在门外。',
  'When nothing is broken and demand is real, add capacity where the queue is.':
    '如果什么都没坏，需求也是真实的，就在排队的地方加容量。',
  'Bookshop, day 2': '书店：第 2 天',
  "Every page waits for recommendations that it doesn't need": '每个页面都在等可有可无的推荐',
  'Add an index on orders': '给订单表加索引',
  'Customers say that the shop is very slow today.': '顾客说今天商店特别慢。',
  'Catalog is the slow one. Shall we give it more replicas?': '慢的是 catalog，要不要给它扩容？',
  'The renderers of catalog are idle. Work out what it waits for, and whether it needs that.':
    'catalog 的渲染器很空闲。想想它在等什么，那是不是必需的。',
  'The link to the recommender is slow, and recommendations are a feature that has a switch.':
    '到 recommender 的链路很慢，而推荐是个有开关的功能。',
  'The answers of the recommender took 1.5 s on their way. Catalog waited for them on every page, although a page is complete without them.':
    'recommender 的响应在路上要花 1.5 秒。catalog 每个页面都在等它，其实没有推荐，页面也是完整的。',
  'Switch recommendations off. More replicas of catalog would only wait too.':
    '关掉推荐。给 catalog 加副本，只是让更多副本一起等。',
  'Give up a feature to save the service. An optional call needs a short timeout, and a switch.':
    '舍掉一个功能，保住整个服务。可有可无的调用要有较短的超时，还要有开关。',
  'Bookshop, day 3': '书店：第 3 天',
  'A harmless release makes people nervous': '一次无害的发布让大家紧张',
  'Report purchases to the recommender': '把购买记录上报给推荐服务',
  'A friend of mine says that the shop feels slow. Did you deploy something? Roll it back!':
    '我一个朋友说商店好像有点慢。你们是不是发布了什么？快撤回去！',
  'The log shows that processes of catalog have ended. Should we declare an incident?':
    '日志里 catalog 的进程退出过。要不要通报故障？',
  'The replicas of catalog restarted one after the other, as they do in every release.':
    'catalog 的副本是一个接一个重启的，每次发布都是这样。',
  'Catalog was released, one replica after the other. Its pages were as fast as before.':
    'catalog 逐个副本完成了发布，页面和以前一样快。',
  'Check the graphs, answer the question, and do nothing.': '看看监控图，回答对方的问题，别的什么都不用做。',
  'A change and a complaint are not yet an incident. Look at what users get before you act.':
    '有变更、有人抱怨，还不等于有故障。动手之前，先看用户实际得到了什么。',
  'Bookshop, day 4': '书店：第 4 天',
  'A canary of catalog fails a third of the pages': 'catalog 的金丝雀让三分之一的页面出错',
  'Show the covers of books': '显示图书封面',
  'Pages sometimes show an error. After a reload, they usually work.': '页面有时报错，刷新一下多半就好了。',
  'I asked catalog1 to catalog3 for their health, and all are fine. Marketing deployed last.':
    'catalog1 到 catalog3 的健康检查我都看了，全都正常。最后发布的是市场部。',
  'Work out which share of the pages fails, and what that share could stand for.':
    '算算失败的页面占多少，想想这个比例可能意味着什么。',
  'Compare the status and the logs of the replicas of catalog.': '对比 catalog 各副本的状态和日志。',
  'One replica runs version 7.4.': '有一个副本运行的是 7.4。',
  'One of three replicas of catalog got version 7.4, which failed every page. Its health check stayed green.':
    'catalog 的三个副本中有一个升到了 7.4，这个版本每个页面都出错，健康检查却一直正常。',
  'Roll back the canary, or isolate its replica.': '回滚金丝雀，或者隔离那个副本。',
  'When a steady share of requests fails, compare the replicas. The newest change is not always the guilty one.':
    '失败的请求占比很稳定时，先对比各个副本。最新的变更不一定就是元凶。',
  'Bookshop, day 5': '书店：第 5 天',
  'A replica of catalog dies, and the others take its pages': 'catalog 的一个副本挂了，其他副本接下了它的页面',
  'One of your machines has just failed. We will replace it tomorrow.': '你们有一台机器刚刚坏了，我们明天更换。',
  'Catalog was released less than an hour ago. Shall we roll it back, to be safe?':
    'catalog 不到一小时前刚发布过。保险起见，要不要回滚？',
  'Two replicas of catalog render 33 pages a second. Compare that with what readers ask for.':
    'catalog 的两个副本每秒能渲染 33 个页面。和读者的请求量比一比。',
  'Users notice nothing.': '用户没有任何感觉。',
  'One of three replicas of catalog died. The other two had the capacity for its pages.':
    'catalog 的三个副本挂了一个，另外两个还有余力接下它的页面。',
  'Declare no incident. Start the replica again, or write a ticket for it.':
    '不用通报故障。重新启动这个副本，或者提个工单。',
  'Know how much spare capacity your replicas have. Then you can tell a ticket from an incident.':
    '清楚副本还有多少余量，才分得清该提工单还是该通报故障。',
  'Bookshop, day 6': '书店：第 6 天',
  'The mailer waits for ever on a dead connection': 'mailer 在一条死连接上一直等下去',
  'Several customers have paid, but they have no receipt yet.': '好几位顾客付了款，却还没收到收据。',
  'All graphs are green, and every process runs. Their spam filters, perhaps?':
    '监控图全是绿的，进程也都在。会不会是被他们的垃圾邮件过滤了？',
  'Receipts are not a part of any request. Find out who sends them.': '收据不属于任何一个请求。找找是谁在寄。',
  'Read the log of the mailer, and ask db for its status twice.': '看看 mailer 的日志，再查两次 db 的状态。',
  'The mailer runs, but has stopped calling db, and the unmailed orders pile up.':
    'mailer 还在运行，却不再调用 db，没寄收据的订单越积越多。',
  "A firewall forgot the mailer's connection to db. The mailer has no timeout, so it waited for ever. No request failed, so nobody was paged.":
    '防火墙丢掉了 mailer 到 db 的连接。mailer 没设超时，就一直等了下去。没有请求失败，所以也没有告警。',
  'Restart the mailer. It opens a new connection, and works off its backlog.':
    '重启 mailer。它会建立新连接，把积压的工作做完。',
  'A running worker can still be stuck. Alert on the age of the oldest job.':
    'worker 在运行，不代表它在干活。要对最早那个任务的等待时间设告警。',
  'Bookshop, day 7': '书店：第 7 天',
  'A timeout that was shortened days ago meets a slow day': '几天前调短的超时遇上了网络变慢',
  'Fail fast when a dependency hangs': '下游卡住时快速失败',
  'A switch has failed, so some traffic takes a detour until tonight. Nothing is lost, it is only a little slower.':
    '有台交换机坏了，今晚之前部分流量要绕路。不会丢包，只是稍微慢一点。',
  'Read the log of orders, and look at how long its calls take before they fail.':
    '看看 orders 的日志，以及它的调用过多久才失败。',
  "Stock is healthy, and users would wait for a second. Find out why orders doesn't.":
    'stock 没问题，用户也愿意等一秒。想想 orders 为什么不肯等。',
  'Orders gives up on stock after 200 ms. It used to wait for 2 s.':
    'orders 等 stock 200 毫秒就放弃了，以前它会等 2 秒。',
  'The answers of stock took 350 ms on a detour. That would have harmed nobody, but three days earlier, the timeout of orders had been cut to 200 ms.':
    'stock 的响应绕路要花 350 毫秒。这本来不影响任何人，但三天前 orders 的超时被调到了 200 毫秒。',
  'Raise stockTimeout, or roll back the change of three days ago.': '调大 stockTimeout，或者回滚三天前的那次变更。',
  "A change can go unnoticed for days. Choose a timeout by what users can wait for, not by a good day's latency.":
    '变更可能潜伏好几天。超时要按用户能等多久来定，而不是按状况好时的延迟。',
  'Bookshop, day 8': '书店：第 8 天',
  'Stock fails over, and orders stays with the former primary': 'stock 完成了主备切换，orders 却还连着旧主',
  'The machine of stock1 rebooted. The failover worked, and both replicas are healthy again. Shall we restart stock1 once more?':
    'stock1 所在的机器重启过。主备切换成功，两个副本现在都正常。要不要再重启一次 stock1？',
  'Read the error that orders gets.': '看看 orders 收到的是什么错误。',
  'Ask both replicas of stock for their status, and then orders.': '先查 stock 两个副本的状态，再查 orders 的。',
  'The primary is now stock2, but orders still writes to stock1.': '现在的主节点是 stock2，orders 却还在往 stock1 写。',
  'While stock1 rebooted, stock2 became the primary. Orders looks for the primary only when it starts, so it kept writing to a read-only replica.':
    'stock1 重启期间，stock2 成了主节点。orders 只在启动时找一次主节点，所以一直在往只读副本写。',
  'Restart orders, so that it finds the new primary. A restart of stock changes nothing.':
    '重启 orders，让它找到新的主节点。重启 stock 没有用。',
  'The service that reports the error may be right. Test a failover together with its clients.':
    '报错的服务不一定有错。测试主备切换时，要把客户端一起测。',
  'Bookshop, day 9': '书店：第 9 天',
  'Each failed report to the recommender leaks a database connection':
    '每次向 recommender 上报失败，就泄漏一条数据库连接',
  'Orders complains about the database, which got an index today. Shall we restart db, or allow more connections?':
    'orders 在抱怨数据库，而数据库今天刚加了索引。要不要重启 db，或者调大连接数？',
  'Ask orders and db for their status. Do they agree on how busy the database is?':
    '查查 orders 和 db 的状态。关于数据库忙不忙，它们说得一致吗？',
  'Connections are in use, but no queries run. Read what orders logged before its pool was empty.':
    '连接都被占着，却没有查询在跑。看看连接池耗尽之前 orders 记了什么日志。',
  "Since version 3.9, each purchase that can't be reported costs a connection.":
    '从 3.9 起，每有一笔购买上报失败，就少一条连接。',
  'The recommender refused some reports of purchases. Version 3.9 of orders then never gave its database connection back, so all ten were gone within seconds.':
    'recommender 拒绝了一部分购买上报。遇到这种情况，orders 3.9 不会归还数据库连接，十条连接几秒内就漏光了。',
  'Roll back orders to 3.8. A restart or a larger pool only buys time.':
    '把 orders 回滚到 3.8。重启或加大连接池只能拖延时间。',
  'An empty pool in front of an idle database is a leak. Leaks hide in the code for errors, which seldom runs.':
    '连接池空了，数据库却很闲，那就是泄漏。泄漏常藏在很少执行的错误处理代码里。',
  'Bookshop, day 10': '书店：第 10 天',
  'Retries keep catalog overloaded after a short rush': '短暂的高峰过后，重试让 catalog 持续过载',
  'Hide short blips from readers': '别让读者察觉短暂的抖动',
  "Our newsletter caused a rush, but that was over after a few seconds. It can't be us.":
    '我们的邮件推送带来过一波高峰，但几秒就过去了，不可能是我们的问题。',
  'Compare the requests of users with the calls that catalog gets.': '对比用户的请求量和 catalog 收到的调用量。',
  "Users send no more than before, and they don't retry. Read the log of the gateway.":
    '用户发的请求并不比以前多，也没有重试。看看 gateway 的日志。',
  'The gateway requests each page four times, and catalog renders pages that nobody waits for.':
    '每个页面 gateway 都要发四次，catalog 在渲染早已没人等的页面。',
  'A rush of 6 s filled the queues of catalog. From then on, every call timed out or was refused, and was sent three more times, which kept the queues full.':
    '6 秒的高峰塞满了 catalog 的队列。从那以后，每个调用不是超时就是被拒绝，又被重发三次，队列就一直是满的。',
  "Set catalogRetries to 0. More replicas work too. Stopping the retries of users doesn't help, because the gateway makes its own.":
    '把 catalogRetries 设为 0。扩容也管用。关闭用户的重试没有用，因为重试的是 gateway。',
  'An overload can outlast its cause. Limit retries to a small share of all calls.':
    '过载可能比起因持续得更久。重试只应占全部调用的一小部分。',
  'Bookshop, day 11': '书店：第 11 天',
  'Payments is slow for a while, and idempotency keys prevent double charges':
    'payments 变慢了一阵，orders 的幂等键起了作用',
  'Send a key with each charge': '每次扣款都带上幂等键',
  'You are sending us three times as many charges as usual. Did orders change lately? Please check, and roll back if need be.':
    '你们发来的扣款请求是平时的三倍。orders 最近改过吗？请查一下，必要时回滚。',
  'Read what payments does with a charge that it gets again.': '看看 payments 收到重复的扣款请求时是怎么处理的。',
  'No customer waits for a charge, and none is charged twice.': '没有顾客在等扣款，也没有人被重复扣款。',
  'For a minute, the answers of payments came too late, so orders sent each charge three times. As long as they had their keys, payments recognized them, and charged once.':
    '有一分钟，payments 的响应来得太晚，orders 把每笔扣款发了三次。只要带着幂等键，payments 就能认出它们，只扣一次。',
  'Check that nobody is charged twice, and wait. Without the keys, as after a rollback of their change, every order is charged three times.':
    '确认没人被重复扣款，然后等待。一旦去掉幂等键（比如回滚那次变更），每笔订单都会被扣三次款。',
  "A red link doesn't always harm users. A rollback is a change too, so find out what it takes away.":
    '链路变红，还不等于用户受损。回滚也是变更，先弄清它会拿掉什么。',
  'Bookshop, day 12': '书店：第 12 天',
  "An empty cache can't fill, because every query times out": '缓存空了，而每次查询都超时，再也填不回去',
  'Nothing works: no pages, and hardly any orders.': '什么都用不了：页面打不开，订单也几乎下不了。',
  'The database is overloaded, and it got an index today. The cache is up and answers at once. Shall we restart db?':
    '数据库过载了，它今天刚加过索引。缓存是好的，响应也很快。要不要重启 db？',
  'Find out who sends db more calls than before, and why.': '找找是谁发给 db 的调用比以前多了，为什么。',
  'Ask catalog for its status twice, and compare the hits with the misses. Then look at which query is slow.':
    '查两次 catalog 的状态，对比命中和未命中的次数。再看看慢的是哪种查询。',
  'The cache is empty, and only a query that ends in time can fill it. Reviews make the query expensive.':
    '缓存是空的，只有按时返回的查询才能填充它。查询之所以昂贵，是因为带了评论。',
  'The cache restarted and was empty. Db answers ten queries with reviews a second, and got 18. Each answer came after catalog had given up, so the cache stayed empty.':
    '缓存重启后是空的。db 每秒只能处理十次带评论的查询，却收到了 18 次。每个响应都在 catalog 放弃之后才到，缓存就一直是空的。',
  'Switch reviews off until the cache is warm, or raise dbTimeout. A restart of the cache loses the little that it has.':
    '在缓存预热之前关掉评论，或者调大 dbTimeout。重启缓存会把仅有的一点内容也丢掉。',
  'A cache that is up can still be empty. Know how you would fill it while the traffic goes on.':
    '缓存在运行，也可能是空的。要事先想好，流量不停的情况下怎么把它填满。',
  'Bookshop, day 13': '书店：第 13 天',
  'Customers are charged three times behind green graphs': '监控一片绿，顾客却被扣了三次款',
  'Two customers say that we took more money than their books cost.': '有两位顾客说，我们扣的钱比书价多。',
  'Nobody was paged, and every request is good. Payments got a new certificate today, so I would roll that back.':
    '没有告警，请求也全都正常。payments 今天换过证书，我觉得可以回滚试试。',
  'Compare the rate of orders with the calls that payments gets.': '对比下单的速率和 payments 收到的调用量。',
  'Read the logs of orders and payments, and search for the id of one order.':
    '看看 orders 和 payments 的日志，搜一个订单的 id。',
  'Orders gives up on a charge that has been made, and sends it again without a key.':
    '扣款其实已经成功，orders 却等不及放弃了，又不带幂等键重发。',
  'The answers of payments took 2.5 s. Orders gave up after 2 s and tried twice more, and each attempt was charged. Customers had their confirmation at once, so every graph stayed green.':
    'payments 的响应要 2.5 秒。orders 等 2 秒就放弃，再重试两次，每次都真的扣了款。顾客早就收到了下单确认，所以监控图一直是绿的。',
  'Switch idempotencyKeys on. A longer payTimeout or no retries also stop it. Then refund the customers.':
    '打开 idempotencyKeys。调大 payTimeout 或取消重试也能止住。之后给顾客退款。',
  "A timeout doesn't mean that nothing has happened. Retry a write only with an idempotency key.":
    '超时不代表什么都没发生。只有带幂等键的写操作才可以重试。',
  'Bookshop, day 14': '书店：第 14 天',
}
