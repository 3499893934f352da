title: { en: Leader lease, zh: 领导者租约 }
question:
  en: One link fails, and the leader still reaches a majority. Why would it be deposed?
  zh: 只断了一条链路，领导者仍能联系到多数派。它为什么还会被赶下台？
rule:
  en: >-
    A node that has heard from its leader within the minimum election timeout rejects every vote and
    keeps its term.
  zh: 节点只要在最小选举超时之内收到过领导者的消息，就拒绝所有投票请求，并保持自己的任期不变。
exercise:
  en: At the end of the second scene, switch the leader lease off and press Play.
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
          Only the link between s1 and s2 is cut. s1 and s3 are a majority, so the leader s1 can
          still commit. But s2 gets no heartbeats.
        zh: 只有 s1 和 s2 之间的链路断了。s1 和 s3 构成多数派，所以领导者 s1 仍能提交。但 s2 收不到心跳。
      - until: s3 sends vote to s2
        expect: s3 is in term 2
        en: s2 times out and campaigns for term 2. s3 sees the higher term and votes for s2.
        zh: s2 超时，参加任期 2 的选举。s3 看到更高的任期，把票投给了 s2。
      - until: [s2 is leader, s1 is follower]
        en: s2 wins. s1 learns term 2 from s3 and steps down, although it was a healthy leader.
        zh: s2 当选。s1 从 s3 那里得知任期 2，只好退位，尽管它本是一个健康的领导者。
      - until: s3 rejects s1 because logBehind
        expect: [s3 is in term 3, s2 is leader]
        en: >-
          Now s1 gets no heartbeats, and campaigns for term 3. s3 rejects the vote, because s1 lacks
          an entry. But s3 adopts term 3.
        zh: 现在轮到 s1 收不到心跳，它参加任期 3 的选举。s1 缺少一条日志，所以 s3 拒绝投票，但仍然采用了任期 3。
      - until: s2 is follower
        expect: [no node leads, s2 is in term 3]
        en: s3 responds to the next heartbeat of s2 with term 3. The next healthy leader is deposed.
        zh: s3 用任期 3 回复 s2 的下一次心跳。又一个健康的领导者被赶下台。
      - until: s2 is leader
        expect: s2 is in term 4
        en: >-
          s2 wins term 4, and s1 will time out again. Writes stop during each election. This repeats
          until s3 happens to win, because only s3 reaches both others.
        zh: s2 赢得任期 4，而 s1 又会超时。每次选举期间都无法写入。如此反复，直到碰巧由 s3 当选，因为只有它能联系到另外两个节点。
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
        en: The same link is cut, but the leader lease is on. Again s2 campaigns for term 2.
        zh: 断开的还是同一条链路，但这次打开了领导者租约。s2 又一次参加任期 2 的选举。
      - until: s3 rejects s2 because hearsLeader
        expect: [s3 is in term 1, s3 follows s1]
        picture: lease
        en: >-
          Each heartbeat gives s3 a lease for the minimum election timeout, 150 ms. While it lasts,
          s3 rejects the vote, and does not even adopt term 2.
        zh: 每次心跳都在 s3 上续一次租约，时长为最小选举超时，即 150 毫秒。租约有效期间，s3 拒绝投票，连任期 2 也不采用。
      - do: x = 4 at s1
        until: [call 1 returns 4, s2 is in term 3, s3 rejects s2 because hearsLeader]
        expect: [s1 is leader, s1 is in term 1]
        en: >-
          s2 is rejected again. s1 stays leader in term 1, and commits with s3. This lease only
          rejects votes. The lease read of chapter 10 is a different mechanism.
        zh: s2 再次参选，再次被拒绝。s1 一直是任期 1 的领导者，并和 s3 一起提交写入。这里的租约只用来拒绝投票；第 10 章的租约读是另一种机制。
  - title: { en: PreVote, zh: PreVote }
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
          In a new cluster, the same link has been cut for a while. The lease protects s1, but each
          failed election has raised the term of s2.
        zh: 在一个新的集群里，同一条链路已经断开了一阵。租约保护了 s1，但 s2 每失败一次选举，任期就增加一次。
      - do: mend s1 s2
        until: s1 is follower
        en: >-
          The link returns, and s2 responds to a heartbeat with its higher term. The lease applies
          only to requests for votes, so this response deposes s1.
        zh: 链路恢复，s2 用更高的任期回复心跳。租约只管投票请求，所以这条响应还是把 s1 赶下了台。
      - do: switch preVote on
        until: [s1 is leader, s2 has committed 2]
        expect: s1 is in term 5
        en: >-
          After a needless election, s1 leads term 5. Now PreVote is switched on: a node raises its
          term only if a majority says that it would vote for the node.
        zh: 经过一次不必要的选举，s1 成为任期 5 的领导者。现在打开 PreVote：只有多数派表示愿意投票，节点才增加任期。
      - do: cut s1 s2
        until: s3 rejects s2 because hearsLeader
        expect: [s2 is preCandidate, s2 is in term 5]
        en: The link fails again. s2 asks whether it would win, is rejected, and keeps term 5.
        zh: 链路再次断开。s2 先询问自己能否当选，被拒绝后，任期保持为 5。
      - do: mend s1 s2
        until: s2 follows s1
        expect: [s1 is leader, s1 is in term 5]
        en: This time s2 returns without a higher term, and s1 is not disturbed.
        zh: 这一次 s2 回来时没有更高的任期，s1 不受任何打扰。
