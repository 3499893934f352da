title: { en: CheckQuorum, zh: CheckQuorum }
question:
  en: The lease protects the current leader. But what if that leader can no longer commit anything?
  zh: 租约保护的是现任领导者。可如果它已经无法提交任何写入呢？
rule:
  en: >-
    If a leader doesn't hear from a majority within an election timeout, it steps down so that its
    followers' leases can expire.
  zh: 领导者如果在一个选举超时之内得不到多数派的响应，就主动退位，让跟随者的租约得以过期。
exercise:
  en: >-
    At the end of the first scene, press Play and turn on CheckQuorum. Then replay the scene and
    turn off the leader lease instead.
  zh: 在第一个场景结束时点击“播放”，再打开 CheckQuorum。然后重来一次，改为关闭领导者租约。
source: { path: packages/core/src/rules/heartbeats.ts, name: onLeaderTick }
scenes:
  - title: { en: With only the lease, zh: 只有租约 }
    scenarios: S29
    nodes: 5
    protections: [leaderLease]
    leader: s1
    favour: s3
    steps:
      - do: [cut s1 s3, cut s1 s4, isolate s5]
        wait: 60
        until: s1 sends heartbeat to s2
        en: >-
          The leader, s1, can only reach s2. Two out of five isn't a majority, so s1 can't commit.
          Meanwhile, s2, s3 and s4 can all reach each other, and s5 is isolated.
        zh: 领导者 s1 只能联系到 s2。五个节点中的两个不构成多数派，所以 s1 无法提交。与此同时，s2、s3、s4 彼此连通，s5 被隔离。
      - until: s2 rejects s3 because hearsLeader
        expect: [s4 voted for s3, s2 is bound by the lease]
        picture: stuck
        en: >-
          s3 starts an election and gets s4's vote, so it only needs s2's to win. But s2 is still
          getting heartbeats from s1, and the lease stops it from voting.
        zh: s3 发起选举并得到 s4 的一票，只差 s2 的一票就能当选。但 s2 仍能收到 s1 的心跳，租约不允许它投票。
      - do: x = 4 at s1
        until: [s3 is in term 4, s2 rejects s3 because hearsLeader]
        expect: [s1 is leader, s1 is in term 1, call 1 is waiting]
        en: >-
          Every later election fails in the same way, and the cluster is stuck. s1 can't commit any
          writes, yet its heartbeats stop anyone else from taking over.
        zh: 之后的每次选举都这样失败，集群卡住了：s1 无法提交任何写入，它的心跳却又阻止其他节点接任。
  - title: { en: Adding CheckQuorum, zh: 加上 CheckQuorum }
    scenarios: S29
    nodes: 5
    protections: [leaderLease, checkQuorum]
    leader: s1
    favour: s3
    steps:
      - do: [cut s1 s3, cut s1 s4, isolate s5]
        until: s2 rejects s3 because hearsLeader
        expect: s1 is leader
        introduces: [CheckQuorum]
        en: >-
          We cut the same links, and s2 refuses again. But with CheckQuorum, the leader counts how
          many nodes respond. Including itself, s1 only counts two out of five.
        zh: 我们切断同样的链路，s2 再次拒绝投票。但有了 CheckQuorum，领导者会清点有多少节点响应。算上自己，s1 只数到五个中的两个。
      - until: s1 is follower
        expect: [no node leads, s1 is in term 1, s2 is bound by the lease]
        en: >-
          After 300 ms (the maximum election timeout) without a majority, s1 steps down voluntarily
          and stops sending heartbeats.
        zh: 持续 300 毫秒（最大选举超时）联系不上多数派后，s1 主动退位，不再发送心跳。
      - until: s2 is free of the lease
        expect: no node leads
        en: >-
          s2's lease expires 150 ms after the last heartbeat, so it's free to vote again. In the
          meantime, s3's term has gone up with each failed election.
        zh: 最后一次心跳过去 150 毫秒后，s2 的租约到期，它又可以投票了。在此期间，s3 每落选一次，任期就增加一次。
      - until: s3 is leader
        expect: [s2 voted for s3, s4 voted for s3]
        en: s3 wins the next election with votes from s2, s4 and itself.
        zh: 在下一次选举中，s3 凭 s2、s4 和自己的选票当选。
      - do: x = 7 at s3
        until: [call 1 returns 7, s2 has x = 7]
        en: >-
          The cluster can commit again. The lease protects a leader that has a majority, and
          CheckQuorum removes one that doesn't, so you should use them together.
        zh: 集群又能提交写入了。租约保护拥有多数派的领导者，CheckQuorum 让失去多数派的领导者退位，所以两者应当一起使用。
  - title: { en: An isolated node returns, zh: 被隔离的节点归来 }
    scenarios: S30
    nodes: 3
    protections: [leaderLease, checkQuorum]
    leader: s1
    prepare:
      - { do: [isolate s3, x = 4 at s1], until: s3 is in term 4 }
      - { wait: 20 }
    steps:
      - expect: [s3 is in term 4, s1 is in term 1]
        en: >-
          In this new cluster, PreVote is off and s3 has reached term 4 while isolated. The others
          won't vote for it, and it won't accept heartbeats from term 1. Can it ever rejoin?
        zh: 这个新集群没有打开 PreVote，s3 在隔离期间已涨到任期 4。其他节点不会投票给它，它也不接受任期 1 的心跳。它还能重新加入吗？
      - do: reconnect s3
        until: s1 is follower
        expect: s1 is in term 4
        en: >-
          Yes. Once it's reconnected, s3 answers a heartbeat with term 4. The lease doesn't apply to
          replies, so s1 adopts that term and steps down.
        zh: 能。链路恢复后，s3 用任期 4 回复心跳。租约不拦截回复，所以 s1 更新到该任期并退位。
      - until: [s1 is leader, s3 has x = 4]
        en: >-
          One election later, all three nodes are back in sync. PreVote would have avoided that
          election, so Quorate enables PreVote, the lease and CheckQuorum by default.
        zh: 经过一次选举，三个节点恢复了同步。PreVote 本可以省掉这次选举，所以 Quorate 默认同时启用 PreVote、租约和 CheckQuorum。
