title: { en: Roles and terms, zh: 角色与任期 }
question:
  en: How do nodes without a common clock know which leader is the current one?
  zh: 节点之间没有共同的时钟，怎样知道哪个领导者是现任的？
rule:
  en: Every message carries a term, and a node that sees a higher term adopts it as a follower.
  zh: 每条消息都带着任期；节点一旦看到更高的任期，就采用它并成为跟随者。
exercise:
  en: Click a follower and fire its timer. What happens to the terms of the other nodes?
  zh: 点击某个跟随者，触发它的计时器。其他节点的任期会怎样变化？
source: { path: packages/core/src/rules/replication.ts, name: recognizeLeader }
scenes:
  - title: { en: Three roles, zh: 三种角色 }
    scenarios: S03
    nodes: 3
    favour: s1
    steps:
      - expect: [no node leads, s1 is follower, s2 is follower, s3 is in term 0]
        introduces: [follower, timer]
        picture: followers
        en: >-
          Nobody leads at first. Every node starts as a follower, which only responds to messages.
          The ring around it is a timer: how long it will still wait for a leader.
        zh: 起初没有领导者。每个节点启动时都是跟随者，只响应别人的消息。它周围的圆环是计时器，表示它还会等领导者多久。
      - until: s1 sends vote request to s2
        expect: [s1 is candidate, s1 is in term 1]
        introduces: [term, RequestVote]
        picture: request-vote
        en: >-
          The timer of s1 runs out first. s1 becomes a candidate and opens a numbered election: term
          1. It sends RequestVote, the first of Raft's two basic messages.
        zh: s1 的计时器最先走完。它成为候选人，发起一次带编号的选举：任期 1。它发出 RequestVote（请求投票），这是 Raft 两种基本消息的第一种。
      - until: s1 sends heartbeat to s2
        expect: [s1 is leader, s2 is in term 1, s3 is in term 1]
        en: >-
          A majority, including s1 itself, votes for s1, and it leads term 1. A term is a numbered
          period that begins with an election and has at most one leader.
        zh: s1 得到多数派的选票（包括自己的一票），成为任期 1 的领导者。任期是一段带编号的时间：它从一次选举开始，至多有一个领导者。
  - title: { en: The higher term wins, zh: 任期高者为准 }
    scenarios: [S14, S10]
    nodes: 3
    leader: s1
    steps:
      - do: [stop s3, fire s2]
        until: s2 sends vote request to s1
        expect: [s1 is leader, s2 is in term 2]
        en: >-
          We stop s3 in term 1. The leader is healthy, but we force an election: we fire the timer
          of s2 early. s2 requests votes for term 2.
        zh: 我们让 s3 停在任期 1。领导者一切正常，但我们提前触发 s2 的计时器，强制选举。s2 为任期 2 请求投票。
      - until: s1 sends vote to s2
        expect: [s1 is follower, s1 is in term 2]
        en: s1 sees a term above its own. Even a leader then adopts that term as a follower.
        zh: s1 看到了比自己高的任期。即使是领导者，这时也要采用该任期，并变成跟随者。
      - do: favour s2
        until: s1 has committed 2
        expect: s2 is leader
        en: s2 leads term 2. Terms only grow, so they order the leaders without any clock.
        zh: s2 成为任期 2 的领导者。任期只增不减，所以不用时钟也能排出领导者的先后。
      - do: fire s1
        until: s2 has committed 3
        expect: [s1 is leader, s1 is in term 3]
        en: We force one more election, and s1 leads term 3. s3 has missed both elections.
        zh: 我们再强制一次选举，s1 成为任期 3 的领导者。这两次选举 s3 都错过了。
      - do: [cut s1 s3, start s3, fire s3]
        until: s2 rejects s3 because olderTerm
        expect: s3 is in term 2
        picture: old-term
        en: >-
          s3 returns, with its link to s1 cut. It requests votes for term 2, which is over. s2
          rejects the lower term, and its rejection carries term 3.
        zh: s3 重启，但它到 s1 的链路断了。它为早已结束的任期 2 请求投票。s2 拒绝这个较低的任期，并在回复中带上任期 3。
      - until: s3 is in term 3
        expect: [s3 is follower, s1 is leader]
        en: >-
          s3 adopts term 3 and becomes a follower. One message with a higher term is enough for
          that, apart from two exceptions in chapter 11.
        zh: s3 采用任期 3，变回跟随者。只要一条任期更高的消息就够了，只有第 11 章的两种情况例外。
