title: { en: Elections and timers, zh: 选举与计时器 }
question:
  en: How does a cluster notice that its leader is gone, and how does it get a new one?
  zh: 集群怎样发现领导者不在了，又怎样选出新的领导者？
rule:
  en: >-
    A follower that gets no heartbeat for its random election timeout becomes a candidate, and a
    majority of votes makes it the leader.
  zh: 跟随者在随机的选举超时内收不到心跳，就成为候选人；得到多数派的选票，就成为领导者。
exercise:
  en: Stop two of the three nodes. Can the last one win? Then switch PreVote on and watch its term.
  zh: 停掉三个节点中的两个。剩下的那个能当选吗？再打开 PreVote，观察它的任期。
source: { path: packages/core/src/rules/election.ts, name: onElectionTimeout }
scenes:
  - title: { en: An election, zh: 一次选举 }
    scenarios: [S04, S05, S06]
    nodes: 3
    favour: s1
    steps:
      - wait: 60
        expect: no node leads
        picture: timers
        en: >-
          Each follower draws an election timeout at random, between 150 and 300 ms. The rings show
          the time that is left.
        zh: 每个跟随者在 150 到 300 毫秒之间随机取一个选举超时。圆环表示剩余的时间。
      - until: s1 sends vote request to s2
        expect: [s1 is in term 1, s1 voted for s1]
        en: >-
          s1 drew the shortest timeout. It increments its term, votes for itself and sends
          RequestVote to all other nodes.
        zh: s1 的选举超时最短。它把任期加一，投自己一票，并向其他所有节点发送 RequestVote。
      - until: s2 sends vote to s1
        expect: [s2 voted for s1, s3 voted for s1]
        en: s2 and s3 have not voted in term 1. They grant their votes and restart their timers.
        zh: s2 和 s3 在任期 1 还没有投过票。它们把票投给 s1，并重置自己的计时器。
      - until: s1 sends heartbeat to s2
        expect: [s1 is leader, s1 stores empty]
        introduces: [AppendEntries]
        picture: heartbeats
        en: >-
          Its own vote and one more are a majority, so s1 leads. It sends AppendEntries, the second
          basic message, which carries writes. An empty one is a heartbeat: "I am here."
        zh: 自己的一票再加一票就是多数派，s1 成为领导者。它发出第二种基本消息 AppendEntries（追加条目），用来传递写入。不带内容的就是心跳：“我还在。”
      - wait: 140
        until: s1 sends heartbeat to s2
        expect: [s2 follows s1, s3 follows s1, s2 is in term 1]
        en: >-
          A heartbeat follows every 50 ms, and each restarts the timers. While heartbeats arrive, no
          follower starts an election.
        zh: 此后每 50 毫秒发一次心跳，每次心跳都会重置计时器。只要心跳不断，就没有跟随者发起选举。
  - title: { en: The leader stops, zh: 领导者宕机 }
    scenarios: S07
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: stop s1
        wait: 80
        expect: no node leads
        en: s1 stops. No message announces that. The followers only see their timers run down.
        zh: s1 宕机了。没有任何消息通知这件事，跟随者只看到自己的计时器越走越少。
      - until: s2 sends heartbeat to s3
        expect: [s2 is leader, s2 is in term 2]
        en: s2 times out first. Its own vote and the vote of s3 make it the leader of term 2.
        zh: s2 最先超时。它自己的一票加上 s3 的一票，使它成为任期 2 的领导者。
      - do: start s1
        until: [s1 follows s2, s1 has committed 2]
        expect: s1 is in term 2
        en: s1 restarts with term 1 on its disk. The first heartbeat of term 2 makes it follow s2.
        zh: s1 重启，磁盘上还是任期 1。收到任期 2 的第一个心跳后，它就开始跟随 s2。
  - title: { en: With PreVote, zh: 使用 PreVote }
    scenarios: S04
    nodes: 3
    protections: [preVote]
    favour: s1
    steps:
      - until: s1 sends pre-vote request to s2
        expect: [s1 is preCandidate, s1 is in term 0]
        introduces: [PreVote]
        en: >-
          PreVote is an optional addition to the two basic messages. s1 first asks: "Would I win
          term 1?" Its own term stays 0 while it asks.
        zh: PreVote（预投票）是两种基本消息之外的可选扩展。s1 先问：“我能赢得任期 1 吗？”询问期间，它自己的任期仍是 0。
      - until: s1 sends vote request to s2
        expect: s1 is in term 1
        en: A majority would vote for s1. Only now does s1 increment its term and request votes.
        zh: 多数派表示愿意投票。到这时 s1 才把任期加一，正式请求投票。
      - until: s2 follows s1
        en: >-
          The rest is an ordinary election. With PreVote, a node that cannot win keeps its term, so
          it disturbs no healthy leader. Chapter 11 shows this.
        zh: 后面就是普通的选举。有了 PreVote，赢不了的节点不会增加任期，也就不会打扰正常的领导者。详见第 11 章。
