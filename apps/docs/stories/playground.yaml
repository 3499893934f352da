scenes:
  - title: { en: Three nodes, zh: 三个节点 }
    nodes: 3
    protections: [preVote, leaderLease, checkQuorum]
    favour: s2
    steps:
      - expect: s2 is follower
        en: Three nodes start without a leader. Click a node or a link at any time to take control.
        zh: 三个节点刚刚启动，还没有领导者。随时点击节点或链路，就可以接手操作。
      - until: s1 has committed 1
        expect: s2 is leader
        en: The three nodes elect s2 as their leader. Now it's your turn.
        zh: 三个节点选出 s2 作为领导者。现在轮到你了。
  - title: { en: Five nodes, zh: 五个节点 }
    nodes: 5
    protections: [preVote, leaderLease, checkQuorum]
    leader: s1
    favour: s3
    steps:
      - do: x = 4 at s1
        until: s5 has x = 4
        en: The leader, s1, commits x = 4.
        zh: 领导者 s1 提交了 x = 4。
      - do: stop s1
        until: s3 has committed 3
        en: s1 crashes, and the other nodes elect s3, which already has the write.
        zh: s1 宕机，其余节点选出了 s3，它已经保存了那次写入。
      - do: [start s1, x = 7 at s3]
        until: s1 has x = 7
        en: s1 restarts and catches up. Now it's your turn.
        zh: s1 重启并追上了进度。现在轮到你了。
