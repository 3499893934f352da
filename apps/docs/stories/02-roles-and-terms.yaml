title: { en: Roles and terms, zh: 角色与任期 }
question:
  en: Without a shared clock, how can the nodes tell which leader is the current one?
  zh: 没有统一的时钟，节点怎样判断谁是现任领导者？
rule:
  en: >-
    Every message carries a term. When a node sees a term higher than its own, it adopts that term
    and becomes a follower.
  zh: 每条消息都带有任期。节点一旦看到比自己高的任期，就更新到该任期，并成为跟随者。
exercise:
  en: Click a follower and force a timeout. What happens to the other nodes' terms?
  zh: 点击一个跟随者，强制它超时。其他节点的任期会怎样变化？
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
          A new cluster has no leader. Every node starts as a follower, which only responds to
          messages. The ring around it is a timer that shows how much longer it will wait for a
          leader.
        zh: 新集群没有领导者。每个节点启动时都是跟随者，只被动响应消息。它周围的圆环是计时器，表示它还会等领导者多久。
      - until: s1 sends vote request to s2
        expect: [s1 is candidate, s1 is in term 1]
        introduces: [term, RequestVote]
        picture: request-vote
        en: >-
          s1's timer runs out first, so it becomes a candidate and starts an election for term 1. It
          asks for votes with RequestVote, one of Raft's two basic messages.
        zh: s1 的计时器最先到期，于是它成为候选人，发起任期 1 的选举。它用 RequestVote（请求投票）拉票，这是 Raft 的两种基本消息之一。
      - until: s1 sends heartbeat to s2
        expect: [s1 is leader, s2 is in term 1, s3 is in term 1]
        en: >-
          s1 wins a majority of the votes, counting its own, and becomes leader. Raft divides time
          into numbered terms. Each begins with an election and has at most one leader.
        zh: 算上自己的一票，s1 获得多数票，成为领导者。Raft 把时间划分为带编号的任期，每个任期从选举开始，至多有一个领导者。
  - title: { en: The higher term wins, zh: 任期高者为准 }
    scenarios: [S14, S10]
    nodes: 3
    leader: s1
    steps:
      - do: [stop s3, fire s2]
        until: s2 sends vote request to s1
        expect: [s1 is leader, s2 is in term 2]
        en: >-
          We stop s3 during term 1. Then, although the leader is healthy, we force s2 to time out so
          that it starts an election for term 2.
        zh: 我们在任期 1 停掉 s3。接着，尽管领导者一切正常，我们仍强制 s2 超时，让它发起任期 2 的选举。
      - until: s1 sends vote to s2
        expect: [s1 is follower, s1 is in term 2]
        en: >-
          s1 sees a term higher than its own. Even a leader has to adopt the higher term and become
          a follower.
        zh: s1 看到了比自己高的任期。即使是领导者，这时也必须更新任期，变回跟随者。
      - do: favour s2
        until: s1 has committed 2
        expect: s2 is leader
        en: >-
          s2 wins term 2. Because terms only ever increase, nodes don't need a clock to tell which
          leader is newer.
        zh: s2 赢得任期 2。任期只增不减，所以节点不靠时钟也能分辨新旧领导者。
      - do: fire s1
        until: s2 has committed 3
        expect: [s1 is leader, s1 is in term 3]
        en: We force one more election, and s1 wins term 3. By now, s3 has missed two elections.
        zh: 我们再强制一次选举，s1 赢得任期 3。至此，s3 已经错过了两次选举。
      - do: [cut s1 s3, start s3, fire s3]
        until: s2 rejects s3 because olderTerm
        expect: s3 is in term 2
        picture: old-term
        en: >-
          s3 restarts, but can't reach s1. It asks for votes in term 2, which is already over, so s2
          rejects the request and tells s3 about term 3.
        zh: s3 重启了，但联系不上 s1。它为早已结束的任期 2 请求投票，s2 拒绝了请求，并告知现在已是任期 3。
      - until: s3 is in term 3
        expect: [s3 is follower, s1 is leader]
        en: >-
          s3 adopts term 3 and goes back to being a follower. One message with a higher term is all
          it takes. (We'll meet two exceptions in chapter 11.)
        zh: s3 更新到任期 3，变回跟随者。只需一条任期更高的消息就能做到这一点（第 11 章会介绍两个例外）。
