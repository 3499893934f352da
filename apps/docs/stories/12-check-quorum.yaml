title: { en: CheckQuorum, zh: CheckQuorum }
question:
  en: The lease protects a leader. What if it protects a leader that can no longer commit?
  zh: 租约保护领导者。如果被保护的领导者已经无法提交，该怎么办？
rule:
  en: >-
    A leader that has had no response from a majority for an election timeout steps down, so that
    the leases of its followers expire.
  zh: 领导者如果在一个选举超时之内得不到多数派的响应，就主动退位，让跟随者的租约得以过期。
exercise:
  en: >-
    At the end of the first scene, press Play and switch CheckQuorum on. Then try the same scene
    with the leader lease off instead.
  zh: 在第一个场景结束时点击“播放”，再打开 CheckQuorum。然后重来一次，改为关闭领导者租约。
source: { path: packages/core/src/rules/heartbeats.ts, name: onLeaderTick }
scenes:
  - title: { en: The lease alone, zh: 只有租约 }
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
          The leader s1 reaches only s2. Two of five nodes are no majority, so s1 cannot commit
          anything. s2, s3 and s4 reach each other, and s5 is isolated.
        zh: 领导者 s1 只能联系到 s2。五个节点中的两个不是多数派，所以 s1 无法提交任何写入。s2、s3、s4 彼此连通，s5 被隔离。
      - until: s2 rejects s3 because hearsLeader
        expect: [s4 voted for s3, s2 is bound by the lease]
        picture: stuck
        en: >-
          s3 times out and campaigns. s4 votes for it, and s2 would complete a majority. But s2
          still gets heartbeats from s1, and the leader lease makes s2 refuse.
        zh: s3 超时后参选。s4 投了它，再加上 s2 就是多数派。但 s2 仍能收到 s1 的心跳，领导者租约使它拒绝投票。
      - do: x = 4 at s1
        until: [s3 is in term 4, s2 rejects s3 because hearsLeader]
        expect: [s1 is leader, s1 is in term 1, call 1 is waiting]
        en: >-
          Every further election fails the same way. A write to s1 waits forever, and the heartbeats
          of s1 prevent a successor. The cluster is stuck.
        zh: 之后的每次选举都这样失败。发给 s1 的写入永远在等待，s1 的心跳又阻止了继任者产生。集群卡住了。
  - title: { en: Lease and CheckQuorum, zh: 租约加 CheckQuorum }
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
          The same links are cut, and s2 rejects again. But with CheckQuorum, s1 counts the nodes
          that respond: only s2, so two of five with s1 itself.
        zh: 断开的还是那些链路，s2 也再次拒绝。但有了 CheckQuorum，s1 会清点有响应的节点：只有 s2，算上自己是五个中的两个。
      - until: s1 is follower
        expect: [no node leads, s1 is in term 1, s2 is bound by the lease]
        en: >-
          After the maximum election timeout, 300 ms, without a majority, s1 steps down by itself.
          Its heartbeats stop.
        zh: 在最大选举超时（300 毫秒）之内一直联系不到多数派，s1 便主动退位。它的心跳停止了。
      - until: s2 is free of the lease
        expect: no node leads
        en: >-
          150 ms after the last heartbeat, the lease on s2 expires, and s2 may vote again. Until
          now, each election of s3 has failed and raised its term.
        zh: 最后一次心跳过去 150 毫秒，s2 上的租约过期，它又可以投票了。在此之前，s3 每次参选都失败，任期也随之增加。
      - until: s3 is leader
        expect: [s2 voted for s3, s4 voted for s3]
        en: In its next election, s3 wins with its own vote and those of s2 and s4.
        zh: 在下一次选举中，s3 靠自己、s2 和 s4 的选票当选。
      - do: x = 7 at s3
        until: [call 1 returns 7, s2 has x = 7]
        en: >-
          s2, s3 and s4 commit again. The lease keeps a leader that has a majority, and CheckQuorum
          removes a leader that has none. Use both together.
        zh: s2、s3、s4 又能提交了。租约留住拥有多数派的领导者，CheckQuorum 让失去多数派的领导者退位。两者要一起使用。
  - title: { en: The isolated node returns, zh: 被隔离的节点归来 }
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
          In a new cluster of three without PreVote, the isolated s3 has reached term 4. The others
          would refuse it their votes, and it would reject heartbeats of term 1. Can it rejoin?
        zh: 在一个没有 PreVote 的新三节点集群里，被隔离的 s3 已涨到任期 4。即使链路恢复，租约也会拒绝它的投票请求，它又不接受任期 1 的心跳。它还能重新加入吗？
      - do: reconnect s3
        until: s1 is follower
        expect: s1 is in term 4
        en: >-
          Yes. The links return, and s3 responds to a heartbeat with term 4. The lease does not
          apply to responses, so s1 adopts that term and steps down.
        zh: 能。链路恢复后，s3 用任期 4 回复心跳。租约不管响应，所以 s1 采用这个任期并退位。
      - until: [s1 is leader, s3 has x = 4]
        en: >-
          After one election, all three nodes work together again. PreVote would have saved that
          election, so Quorate has all three switches on by default.
        zh: 经过一次选举，三个节点又一起工作了。PreVote 可以省掉这次选举，所以 Quorate 默认把三个开关都打开。
