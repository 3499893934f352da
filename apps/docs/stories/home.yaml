scenes:
  - title: { en: A live cluster, zh: 运行中的集群 }
    nodes: 3
    protections: [preVote, leaderLease, checkQuorum]
    leader: s1
    steps:
      - do: x = 4 at s1
        until: s3 has x = 4
        expect: [s1 is leader, s2 has x = 4]
        en: Three nodes copy x = 4, in slow motion. They run the published core in this page.
        zh: 这三个节点在本页中运行真正的 Quorate 核心库，速度已放慢。它们复制写入 x = 4。
