title: { en: Split votes and cluster size, zh: 选票瓜分与集群规模 }
question:
  en: What happens if several nodes campaign at once? Must the number of nodes be odd?
  zh: 几个节点同时参选会怎样？节点数必须是奇数吗？
rule:
  en: >-
    A node votes once in a term, so a term has at most one leader, and random timeouts end a tie in
    a cluster of any size.
  zh: 每个节点在一个任期内只投一票，所以一个任期至多有一个领导者；无论集群多大，随机的选举超时都能打破平局。
exercise:
  en: >-
    While the cluster runs, press Pause. Fire the timers of all nodes, and press Play.
    How many terms does the tie last?
  zh: 在集群运行时暂停，触发所有节点的计时器，再继续播放。平局会持续几个任期？
source: { path: packages/core/src/rules/election.ts, name: onVoteRequest }
scenes:
  - title: { en: A tie, zh: 平局 }
    scenarios: S09
    nodes: 4
    favour: s3
    steps:
      - do: [fire s1, fire s3, drop s1 to s4, drop s3 to s2]
        until: s1 sends vote request to s2
        expect: [s1 is candidate, s3 is candidate]
        en: >-
          s1 and s3 time out together, and campaign for term 1. Two requests are lost: from s1 to
          s4, and from s3 to s2.
        zh: s1 和 s3 同时超时，都参加任期 1 的选举。s1 发给 s4、s3 发给 s2 的请求丢失了。
      - wait: 30
        expect: [no node leads, s2 voted for s1, s4 voted for s3]
        picture: tie
        en: >-
          s2 votes for s1, and s4 for s3. Counting its own, each candidate has two votes, but a
          majority of four is three. Term 1 has no leader.
        zh: s2 投给了 s1，s4 投给了 s3。算上自己的一票，两个候选人各得两票，而四个节点的多数派是三票。任期 1 没有领导者。
      - until: s1 follows s3
        expect: [s3 is leader, s3 is in term 2]
        en: Each node has drawn a new random timeout. s3 starts first this time, and wins term 2.
        zh: 每个节点都重新随机取了选举超时。这次 s3 先发起选举，赢得了任期 2。
  - title: { en: One vote in a term, zh: 一个任期一票 }
    scenarios: S12
    nodes: 3
    steps:
      - do: [cut s1 s2, fire s1]
        until: s3 sends vote to s1
        expect: s3 voted for s1
        en: >-
          The link between s1 and s2 is cut. s1 is the first to ask s3, so it gets the vote. s3
          writes term and vote to its disk before it responds.
        zh: s1 和 s2 之间的链路断了。s1 的请求先到达 s3，先到先得。s3 在回复之前，先把任期和投票写入磁盘。
      - do: [drop s3 to s1, stop s3, start s3, fire s2]
        until: s2 sends vote request to s3
        expect: [s2 is in term 1, s3 voted for s1]
        en: The vote is lost on its way. s3 crashes and returns. Now s2 campaigns for the same term.
        zh: 这张选票在途中丢失，s3 宕机后又重启了。现在 s2 参加同一个任期的选举。
      - until: s3 rejects s2 because alreadyVoted
        en: >-
          s3 finds its vote on its disk and rejects s2. It would repeat its yes only to s1. A second
          vote could give one term two leaders.
        zh: s3 从磁盘读到自己投过的票，于是拒绝 s2；只有 s1 再来请求，它才会再次同意。如果投两次票，一个任期就可能有两个领导者。
  - title: { en: Two nodes, zh: 两个节点 }
    scenarios: S08
    nodes: 2
    leader: s1
    steps:
      - do: x = 4 at s1
        until: [call 1 returns 4, s2 has x = 4]
        en: An even number of nodes works. A majority of two is two, and both store the write.
        zh: 偶数个节点也能工作。两个节点的多数派是两个，两者都保存了这次写入。
      - do: [stop s2, x = 7 at s1]
        wait: 100
        expect: call 2 is waiting
        en: When one node stops, writes wait. Two nodes tolerate no failure, just like one node.
        zh: 停掉一个节点，写入就只能等待。两个节点和一个节点一样，容忍不了任何故障。
  - title: { en: Six nodes, zh: 六个节点 }
    scenarios: S08
    nodes: 6
    leader: s1
    steps:
      - do: [stop s5, stop s6, x = 4 at s1]
        until: [call 1 returns 4, s4 has x = 4]
        en: A majority of six is four. With two nodes stopped, a write still succeeds.
        zh: 六个节点的多数派是四个。停掉两个节点后，写入仍然能成功。
      - do: [stop s4, x = 7 at s1]
        wait: 105
        expect: call 2 is waiting
        en: >-
          A third failure stops the writes. Six nodes tolerate two failures, and so do five. An odd
          size only saves a node: it is advice, not a rule.
        zh: 第三个故障让写入停了下来。六个节点能容忍两个故障，五个节点也能。取奇数只是省下一个节点：这是建议，不是规则。
