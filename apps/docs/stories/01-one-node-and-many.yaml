title: { en: From one node to many, zh: 从单节点到多节点 }
question:
  en: Why is it harder to store a value on three nodes than on one?
  zh: 为什么把一个值存在三个节点上，比存在一个节点上更难？
rule:
  en: >-
    A strong read sees every completed write, no matter which node you ask. A stale read is only
    eventually consistent.
  zh: 无论询问哪个节点，强一致读（也叫线性一致读）都能看到所有已完成的写入；陈旧读只保证最终一致性。
exercise:
  en: >-
    At the end of the second scene, cut both of s2's links. Click the client and write to s1, then
    compare a stale read and a strong read on s2.
  zh: 在第二个场景结束时，切断 s2 的两条链路。点击客户端向 s1 写入，再比较 s2 上陈旧读和强一致读的结果。
source: { path: packages/core/src/rules/reads.ts, name: requestRead }
scenes:
  - title: { en: One node, zh: 单个节点 }
    scenarios: S01
    nodes: 1
    leader: s1
    steps:
      - expect: [s1 is leader, s1 has x = 0]
        en: >-
          The circle is a node, a server that stores a single number called x. The client is an
          application that reads and writes x.
        zh: 圆圈代表一个节点，也就是一台服务器，它只保存一个数 x。客户端是读写 x 的应用程序。
      - do: x = 4 at s1
        expect: call 1 returns 4
        picture: one-node
        en: >-
          The client sets x to 4, and the node stores the value and replies right away. With only
          one copy, there's nothing to keep in sync.
        zh: 客户端把 x 设为 4，节点保存后立即应答。数据只有一份，不存在同步的问题。
      - do: [stop s1, read at s1]
        expect: call 2 is unknown
        en: >-
          But if our only node crashes, the whole service goes down. To survive a crash, we need
          more nodes.
        zh: 可是，唯一的节点一旦宕机，整个服务就不可用了。要想容忍宕机，就需要更多节点。
  - title: { en: Three nodes, zh: 三个节点 }
    scenarios: S02
    nodes: 3
    protections: [preVote]
    leader: s1
    steps:
      - expect: [s1 has x = 0, s2 has x = 0, s3 has x = 0]
        introduces: [leader]
        en: >-
          Now we have a cluster of three nodes, each with its own copy of x. All writes go through
          one node, the leader. Here, that's s1.
        zh: 现在三个节点组成了一个集群，各有一份 x 的副本。所有写入都由同一个节点处理，它叫领导者，这里是 s1。
      - do: [cut s1 s3, x = 4 at s1]
        until: s1 sends append to s2
        expect: call 1 is waiting
        introduces: [link]
        en: >-
          The client writes x = 4 and waits. The leader sends the write to both of the other nodes,
          but its network link to s3 is down.
        zh: 客户端写入 x = 4，然后等待。领导者把这次写入发给另外两个节点，但它到 s3 的网络链路断了。
      - until: [call 1 returns 4, s2 has x = 4]
        expect: s3 has x = 0
        en: >-
          Two of the three nodes have stored the write. That's a majority, so the leader replies to
          the client even though s3 still has x = 0.
        zh: 三个节点中已有两个保存了这次写入，构成多数派。因此，尽管 s3 上仍是 x = 0，领导者也可以应答客户端。
      - do: stale read at s3
        expect: call 2 returns 0
        introduces: [stale read]
        picture: stale-read
        en: >-
          What if we read from s3 now? In a stale read, a node simply answers from its own copy, so
          we get the old value, 0.
        zh: 这时从 s3 读取会怎样？陈旧读让节点直接用自己的副本作答，所以我们读到的是旧值 0。
      - do: [mend s1 s3, read at s3]
        until: s3 sends read request to s1
        expect: [call 3 is waiting, s3 has x = 0]
        introduces: [strong read]
        en: >-
          Let's restore the link and try a strong read. This time, s3 checks with the leader first
          to see whether it has missed any writes.
        zh: 我们恢复链路，改用强一致读。这一次，s3 会先向领导者确认自己有没有漏掉写入。
      - until: call 3 returns 4
        expect: [s1 has x = 4, s2 has x = 4, s3 has x = 4]
        en: >-
          s3 catches up before it returns 4. This is Raft's strong consistency. Stale reads are only
          eventually consistent, meaning that the copies agree once writes stop.
        zh: s3 先追上进度，再返回 4，这就是 Raft 的强一致性。陈旧读只有最终一致性：写入停止后，各副本最终会一致。
