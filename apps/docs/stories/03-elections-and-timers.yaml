title: { en: Elections and timers, zh: 选举与计时器 }
question:
  en: How does a cluster detect that its leader has failed, and how does it choose a new one?
  zh: 集群怎样发现领导者出了故障，又怎样选出新的领导者？
rule:
  en: >-
    If a follower doesn't get a heartbeat before its randomized election timeout expires, it becomes
    a candidate. A candidate that wins a majority of the votes becomes leader.
  zh: 跟随者如果在随机的选举超时内没有收到心跳，就成为候选人；候选人获得多数票，就成为领导者。
exercise:
  en: >-
    Stop two of the three nodes. Can the remaining node win an election? Now turn on PreVote and
    watch its term.
  zh: 停掉三个节点中的两个。剩下的节点能当选吗？再打开 PreVote，观察它的任期。
source: { path: packages/core/src/rules/election.ts, name: onElectionTimeout }
scenes:
  - title: { en: Electing a leader, zh: 选出领导者 }
    scenarios: [S04, S05, S06]
    nodes: 3
    favour: s1
    steps:
      - wait: 60
        expect: no node leads
        picture: timers
        en: >-
          Each follower picks a random election timeout between 150 and 300 ms. The rings show how
          much time is left.
        zh: 每个跟随者在 150 到 300 毫秒之间随机选取一个选举超时。圆环表示剩余的时间。
      - until: s1 sends vote request to s2
        expect: [s1 is in term 1, s1 voted for s1]
        en: >-
          s1 picked the shortest timeout, so it goes first. It increments its term, votes for itself
          and sends RequestVote to the other nodes.
        zh: s1 的超时最短，所以最先行动：把任期加一，投自己一票，再向其他节点发送 RequestVote。
      - until: s2 sends vote to s1
        expect: [s2 voted for s1, s3 voted for s1]
        en: >-
          Neither s2 nor s3 has voted in term 1 yet, so they both vote for s1 and reset their
          timers.
        zh: s2 和 s3 在任期 1 都还没投过票，于是都投给 s1，并重置各自的计时器。
      - until: s1 sends heartbeat to s2
        expect: [s1 is leader, s1 stores empty]
        introduces: [AppendEntries]
        picture: heartbeats
        en: >-
          Two votes out of three make s1 the leader. It now sends AppendEntries, Raft's other basic
          message, which carries writes. An empty one is a heartbeat that says "I'm still here."
        zh: 三票中得到两票，s1 当选。它开始发送另一种基本消息 AppendEntries（追加条目），用来传递写入。不带内容的就是心跳，意思是“我还在”。
      - wait: 140
        until: s1 sends heartbeat to s2
        expect: [s2 follows s1, s3 follows s1, s2 is in term 1]
        en: >-
          The leader sends a heartbeat every 50 ms. Each one resets the followers' timers, so nobody
          starts an election while heartbeats keep arriving.
        zh: 领导者每 50 毫秒发送一次心跳。每次心跳都会重置跟随者的计时器，所以只要心跳不断，就不会有节点发起选举。
  - title: { en: The leader crashes, zh: 领导者宕机 }
    scenarios: S07
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: stop s1
        wait: 80
        expect: no node leads
        en: >-
          s1 crashes without warning. Its heartbeats stop, and the followers' timers keep running
          down.
        zh: s1 毫无预兆地宕机了。心跳随之停止，跟随者的计时器继续倒数。
      - until: s2 sends heartbeat to s3
        expect: [s2 is leader, s2 is in term 2]
        en: s2 times out first. With its own vote and s3's, it becomes the leader for term 2.
        zh: s2 最先超时。凭自己和 s3 的两票，它成为任期 2 的领导者。
      - do: start s1
        until: [s1 follows s2, s1 has committed 2]
        expect: s1 is in term 2
        en: s1 restarts, still in term 1. As soon as it gets a heartbeat from term 2, it follows s2.
        zh: s1 重启时仍处于任期 1。一收到任期 2 的心跳，它就开始跟随 s2。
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
          PreVote is an optional extension that adds a trial run before each election. s1 stays in
          term 0 while it asks, "Would you vote for me in term 1?"
        zh: PreVote（预投票）是一项可选扩展，在正式选举前先试探一轮。s1 保持任期 0 不变，先问：“任期 1 你会投我吗？”
      - until: s1 sends vote request to s2
        expect: s1 is in term 1
        en: A majority says yes, so s1 increments its term and starts the real election.
        zh: 多数派表示同意，s1 这才把任期加一，发起正式选举。
      - until: s2 follows s1
        en: >-
          The election continues as usual. With PreVote, a node that can't win never raises its
          term, so it can't disrupt a healthy leader. Chapter 11 shows why this matters.
        zh: 之后的选举照常进行。有了 PreVote，赢不了的节点不会增加任期，也就不会干扰正常的领导者。第 11 章会说明这为什么重要。
