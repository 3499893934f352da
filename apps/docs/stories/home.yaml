scenes:
  - title: { en: A live cluster, zh: 运行中的集群 }
    nodes: 3
    protections: [preVote, leaderLease, checkQuorum]
    leader: s1
    steps:
      - do: x = 4 at s1
        until: s3 has x = 4
        expect: [s1 is leader, s2 has x = 4]
        en: >-
          This is Quorate's Raft core, running in your browser and replicating x = 4 in slow motion.
        zh: Quorate 的 Raft 核心正在你的浏览器里运行，以慢动作复制 x = 4。
