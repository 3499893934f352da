title: { en: Split votes and cluster size, zh: 选票瓜分与集群规模 }
question:
  en: >-
    What happens if several nodes run for leader at once? And does a cluster need an odd number of
    nodes?
  zh: 几个节点同时参选会怎样？集群的节点数必须是奇数吗？
rule:
  en: >-
    Each node votes only once per term, so a term can have at most one leader. Randomized timeouts
    break ties, whatever the size of the cluster.
  zh: 每个节点在一个任期内只投一票，所以一个任期至多有一个领导者。无论集群多大，随机的选举超时都能打破平局。
exercise:
  en: >-
    Pause the running cluster, force a timeout on every node, and press Play. How many terms does it
    take to break the tie?
  zh: 暂停运行中的集群，强制每个节点超时，再点击“播放”。要经过几个任期才能打破平局？
source: { path: packages/core/src/rules/election.ts, name: onVoteRequest }
scenes:
  - title: { en: A split vote, zh: 选票瓜分 }
    scenarios: S09
    nodes: 4
    favour: s3
    steps:
      - do: [fire s1, fire s3, drop s1 to s4, drop s3 to s2]
        until: s1 sends vote request to s2
        expect: [s1 is candidate, s3 is candidate]
        en: >-
          s1 and s3 time out together, and both become candidates in term 1. s1's request to s4 is
          lost, and so is s3's request to s2.
        zh: s1 和 s3 同时超时，都成为任期 1 的候选人。s1 发给 s4 的请求和 s3 发给 s2 的请求都丢失了。
      - wait: 30
        expect: [no node leads, s2 voted for s1, s4 voted for s3]
        picture: tie
        en: >-
          s2 votes for s1, and s4 votes for s3. Each candidate now has two of the four votes but
          needs three, so nobody wins term 1.
        zh: s2 投给 s1，s4 投给 s3。两个候选人各得四票中的两票，而当选需要三票，所以任期 1 无人当选。
      - until: s1 follows s3
        expect: [s3 is leader, s3 is in term 2]
        en: >-
          Every node has picked a new random timeout. This time s3 gets a head start and wins term
          2.
        zh: 每个节点都重新随机选取了超时。这次 s3 抢先一步，赢得任期 2。
  - title: { en: One vote per term, zh: 一个任期一票 }
    scenarios: S12
    nodes: 3
    steps:
      - do: [cut s1 s2, fire s1]
        until: s3 sends vote to s1
        expect: s3 voted for s1
        en: >-
          s1 and s2 can't reach each other. s1 is the first to ask s3, so it gets s3's vote. Before
          replying, s3 saves its term and vote to disk.
        zh: s1 和 s2 互相联系不上。s1 最先向 s3 拉票，所以得到了这一票。s3 在回复之前，先把任期和投票写入磁盘。
      - do: [drop s3 to s1, stop s3, start s3, fire s2]
        until: s2 sends vote request to s3
        expect: [s2 is in term 1, s3 voted for s1]
        en: The reply is lost, and s3 crashes and restarts. Now s2 asks for a vote in the same term.
        zh: 回复在途中丢失，s3 又宕机重启了一次。现在 s2 在同一个任期来请求投票。
      - until: s3 rejects s2 because alreadyVoted
        en: >-
          s3 finds its earlier vote on disk and rejects s2, although it would say yes to s1 again.
          If nodes could vote twice, one term could have two leaders.
        zh: s3 从磁盘读到之前投的票，于是拒绝 s2；如果是 s1 再来请求，它仍会同意。要是节点能投两次票，一个任期就可能出现两个领导者。
  - title: { en: Two nodes, zh: 两个节点 }
    scenarios: S08
    nodes: 2
    leader: s1
    steps:
      - do: x = 4 at s1
        until: [call 1 returns 4, s2 has x = 4]
        en: >-
          Raft also works with an even number of nodes. With two, a majority means that both must
          store the write.
        zh: 节点数是偶数时，Raft 也能工作。只有两个节点时，多数派意味着两者都要保存这次写入。
      - do: [stop s2, x = 7 at s1]
        wait: 100
        expect: call 2 is waiting
        en: >-
          If either node goes down, writes have to wait. So two nodes are no more fault-tolerant
          than one.
        zh: 任何一个节点宕机，写入就只能等待。所以两个节点的容错能力并不比一个节点强。
  - title: { en: Six nodes, zh: 六个节点 }
    scenarios: S08
    nodes: 6
    leader: s1
    steps:
      - do: [stop s5, stop s6, x = 4 at s1]
        until: [call 1 returns 4, s4 has x = 4]
        en: With six nodes, a majority is four, so writes still succeed when two nodes are down.
        zh: 六个节点的多数派是四个，所以两个节点宕机时，写入仍能成功。
      - do: [stop s4, x = 7 at s1]
        wait: 105
        expect: call 2 is waiting
        en: >-
          A third failure blocks writes. Five nodes can also survive two failures, so the sixth
          doesn't help. That's why odd sizes are recommended, though not required.
        zh: 第三个节点宕机后，写入就阻塞了。五个节点同样能容忍两个故障，第六个并无帮助。所以节点数建议取奇数，但并非必须。
