title: { en: One node and many, zh: 单节点与多节点 }
question:
  en: Why is a value harder to keep on three nodes than on one?
  zh: 为什么把一个值存在三个节点上，比存在一个节点上更难？
rule:
  en: >-
    A stale read is only eventually consistent; a strong read returns every completed write, on
    whichever node it runs.
  zh: 陈旧读只有最终一致性；强一致读（也叫线性一致读）无论发往哪个节点，都能看到所有已完成的写入。
exercise:
  en: >-
    At the end of the second scene, cut both links of s2. Click the client and write to s1. Then
    send s2 a stale read and a strong read.
  zh: 在第二个场景结束时切断 s2 的两条链路，点击客户端向 s1 写入。再向 s2 分别发送陈旧读和强一致读。
source: { path: packages/core/src/rules/reads.ts, name: requestRead }
scenes:
  - title: { en: One node, zh: 单个节点 }
    scenarios: S01
    nodes: 1
    leader: s1
    steps:
      - expect: [s1 is leader, s1 has x = 0]
        en: >-
          The circle is a node: a server that stores one number, x. The client is a program that
          wants to write and read x.
        zh: 圆圈是一个节点，也就是一台服务器，它保存着一个数 x。客户端是想要读写 x 的程序。
      - do: x = 4 at s1
        expect: call 1 returns 4
        picture: one-node
        en: >-
          The client sends a request: write x = 4. The node stores it and responds at once. There is
          only one copy, so no copies can disagree.
        zh: 客户端发来请求：写入 x = 4。节点保存后立即应答。副本只有一个，不会不一致。
      - do: [stop s1, read at s1]
        expect: call 2 is unknown
        en: When this node stops, the service stops with it. That is the reason for more nodes.
        zh: 这个节点一停，服务就停了。这就是需要多个节点的原因。
  - title: { en: Three nodes, zh: 三个节点 }
    scenarios: S02
    nodes: 3
    protections: [preVote]
    leader: s1
    steps:
      - expect: [s1 has x = 0, s2 has x = 0, s3 has x = 0]
        introduces: [leader]
        en: >-
          Three nodes form a cluster, and each keeps a copy of x. One of them, the leader s1,
          accepts the writes.
        zh: 三个节点组成一个集群，各保存一份 x。其中的领导者 s1 负责接收写入。
      - do: [cut s1 s3, x = 4 at s1]
        until: s1 sends append to s2
        expect: call 1 is waiting
        introduces: [link]
        en: >-
          The client writes x = 4 and waits. The leader sends a copy to both other nodes, but its
          link to s3 has failed.
        zh: 客户端写入 x = 4，然后等待。领导者把它复制给另外两个节点，但通往 s3 的链路断了。
      - until: [call 1 returns 4, s2 has x = 4]
        expect: s3 has x = 0
        en: >-
          Two of three nodes have stored the write. That is a majority, so the client gets its
          response. s3 still has x = 0.
        zh: 三个节点中有两个保存了这次写入，构成多数派，于是客户端得到应答。s3 上仍是 x = 0。
      - do: stale read at s3
        expect: call 2 returns 0
        introduces: [stale read]
        picture: stale-read
        en: >-
          A stale read asks one node and trusts its copy. s3 responds at once, with the old value 0.
        zh: 陈旧读只询问一个节点，并相信它的副本。s3 立即应答，返回的是旧值 0。
      - do: [mend s1 s3, read at s3]
        until: s3 sends read request to s1
        expect: [call 3 is waiting, s3 has x = 0]
        introduces: [strong read]
        en: >-
          The link returns, and a strong read arrives at s3. s3 does not trust its own copy. It
          first asks the leader whether it has missed a write.
        zh: 链路恢复，一次强一致读到达 s3。s3 不直接用自己的副本，而是先问领导者：有没有漏掉的写入？
      - until: call 3 returns 4
        expect: [s1 has x = 4, s2 has x = 4, s3 has x = 4]
        en: >-
          s3 catches up, and only then returns 4: strong consistency, which Raft gives you. Stale
          reads get only eventual consistency: the copies agree once writes pause.
        zh: s3 补上漏掉的写入后才回答 4：这就是 Raft 提供的强一致性。陈旧读只有最终一致性：写入停止后，副本终会相同。
