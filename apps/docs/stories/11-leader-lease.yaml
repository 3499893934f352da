title: { en: Leader lease, zh: 领导者租约 }
question:
  en: How can one broken link unseat a leader that can still reach a majority?
  zh: 领导者明明还能联系到多数派，为什么断一条链路就能让它下台？
rule:
  en: >-
    If a node has heard from its leader within the minimum election timeout, it rejects all vote
    requests and stays in its current term.
  zh: 节点只要在最小选举超时之内收到过领导者的消息，就拒绝所有投票请求，并保持任期不变。
exercise:
  en: At the end of the second scene, turn off the leader lease and press Play.
  zh: 在第二个场景结束时关闭领导者租约，再点击“播放”。
source: { path: packages/core/src/rules/election.ts, name: isBoundByLeaderLease }
scenes:
  - title: { en: Without the lease, zh: 没有租约 }
    scenarios: S28
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: cut s1 s2
        wait: 60
        until: s1 sends heartbeat to s3
        expect: s1 is leader
        en: >-
          We cut just one link, between s1 and s2. The leader, s1, can still commit with s3's help,
          but s2 stops getting heartbeats.
        zh: 我们只切断 s1 和 s2 之间的链路。领导者 s1 仍能和 s3 一起提交写入，但 s2 收不到心跳了。
      - until: s3 sends vote to s2
        expect: s3 is in term 2
        en: >-
          s2 times out and starts an election for term 2. s3 sees the higher term and votes for s2.
        zh: s2 超时，发起任期 2 的选举。s3 看到更高的任期，把票投给了 s2。
      - until: [s2 is leader, s1 is follower]
        en: >-
          s2 wins. When s1 hears about term 2 from s3, it has to step down, even though it was
          working fine.
        zh: s2 当选。s1 从 s3 那里得知任期 2，尽管自己一切正常，也只能退位。
      - until: s3 rejects s1 because logBehind
        expect: [s3 is in term 3, s2 is leader]
        en: >-
          Now s1 is the one missing heartbeats, so it runs in term 3. s3 won't vote for it because
          s1's log is behind, but s3 still adopts term 3.
        zh: 现在轮到 s1 收不到心跳，于是它发起任期 3 的选举。s1 的日志落后，s3 不会投给它，但仍会更新到任期 3。
      - until: s2 is follower
        expect: [no node leads, s2 is in term 3]
        en: s3 answers s2's next heartbeat with term 3, and another healthy leader has to step down.
        zh: s3 用任期 3 回复 s2 的下一次心跳，又一个正常的领导者被迫退位。
      - until: s2 is leader
        expect: s2 is in term 4
        en: >-
          s2 wins term 4, but s1 will soon time out again, and every election interrupts writes. The
          cycle only ends if s3 happens to win, since it can reach both of the others.
        zh: s2 赢得任期 4，但 s1 很快又会超时，而每次选举都会中断写入。只有碰巧由 s3 当选，循环才会结束，因为它能联系到另外两个节点。
  - title: { en: With the lease, zh: 有了租约 }
    scenarios: S28
    nodes: 3
    protections: [leaderLease]
    leader: s1
    favour: s2
    steps:
      - do: cut s1 s2
        until: s2 sends vote request to s3
        expect: [s2 is in term 2, s3 is bound by the lease]
        introduces: [leader lease]
        en: >-
          Let's cut the same link with the leader lease turned on. Once again, s2 starts an election
          for term 2.
        zh: 我们打开领导者租约，再切断同一条链路。s2 又一次发起任期 2 的选举。
      - until: s3 rejects s2 because hearsLeader
        expect: [s3 is in term 1, s3 follows s1]
        picture: lease
        en: >-
          Each heartbeat renews a lease on s3 for 150 ms, the minimum election timeout. Until the
          lease expires, s3 refuses to vote and won't even adopt term 2.
        zh: 每次心跳都会把 s3 上的租约续期 150 毫秒，即最小选举超时。租约到期之前，s3 拒绝投票，甚至不会更新到任期 2。
      - do: x = 4 at s1
        until: [call 1 returns 4, s2 is in term 3, s3 rejects s2 because hearsLeader]
        expect: [s1 is leader, s1 is in term 1]
        en: >-
          s2 is rejected again, while s1 stays leader and keeps committing with s3. Note that this
          lease only blocks votes. The lease reads in chapter 10 are a separate mechanism.
        zh: s2 再次被拒绝，而 s1 仍是领导者，继续和 s3 一起提交写入。注意，这种租约只用来阻止投票，第 10 章的租约读是另一种机制。
  - title: { en: Adding PreVote, zh: 加上 PreVote }
    scenarios: S30
    nodes: 3
    protections: [leaderLease]
    leader: s1
    prepare:
      - { do: cut s1 s2, until: s2 is in term 4 }
      - { wait: 35 }
    steps:
      - expect: [s1 is in term 1, s2 is in term 4]
        en: >-
          In this new cluster, the same link has been down for a while. The lease has protected s1,
          but s2's term has gone up with every failed election.
        zh: 在这个新集群里，同一条链路已经断了一阵。租约保护了 s1，但 s2 每落选一次，任期就增加一次。
      - do: mend s1 s2
        until: s1 is follower
        en: >-
          When the link comes back, s2 answers a heartbeat with its higher term. The lease only
          blocks vote requests, so this reply forces s1 to step down.
        zh: 链路恢复后，s2 用更高的任期回复心跳。租约只拦截投票请求，所以这条回复还是迫使 s1 退位。
      - do: switch preVote on
        until: [s1 is leader, s2 has committed 2]
        expect: s1 is in term 5
        en: >-
          After an unnecessary election, s1 is leader again in term 5. Now we turn on PreVote, so a
          node only raises its term if a majority would vote for it.
        zh: 经过一次不必要的选举，s1 在任期 5 重新当选。现在我们打开 PreVote：只有多数派愿意投票，节点才会增加任期。
      - do: cut s1 s2
        until: s3 rejects s2 because hearsLeader
        expect: [s2 is preCandidate, s2 is in term 5]
        en: >-
          The link fails again. s2 asks whether it could win, but s3 says no, so s2 stays in term 5.
        zh: 链路再次断开。s2 先询问自己能否当选，s3 表示拒绝，于是 s2 留在任期 5。
      - do: mend s1 s2
        until: s2 follows s1
        expect: [s1 is leader, s1 is in term 5]
        en: This time s2 rejoins without a higher term, and s1 carries on as leader.
        zh: 这一次 s2 回来时没有更高的任期，s1 继续担任领导者。
