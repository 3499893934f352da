title: { en: Redirects and reads, zh: 重定向与读请求 }
question:
  en: How does a client find the leader, and why can it trust the leader's answer?
  zh: 客户端怎样找到领导者，又凭什么相信领导者的回答？
rule:
  en: >-
    Followers redirect writes to the leader. Before the leader serves a strong read, it checks with
    a majority that it's still the leader.
  zh: 跟随者把写请求重定向到领导者。领导者在处理强一致读之前，先向多数派确认自己仍是领导者。
exercise:
  en: >-
    Send x += 1, wait for the response, and press Retry. Then send a new x += 1 and compare the
    results.
  zh: 发送 x += 1，等到应答后点击“重试”。再发送一次新的 x += 1，比较两者的结果。
source: { path: packages/core/src/rules/reads.ts, name: confirmReads }
scenes:
  - title: { en: Finding the leader, zh: 找到领导者 }
    scenarios: S25
    nodes: 3
    favour: s1
    steps:
      - do: x = 4 at s2
        expect: call 1 is no leader
        en: >-
          A client sends a write before the first election. s2 replies right away that there's no
          leader.
        zh: 客户端在第一次选举之前发来写入。s2 立即回复：还没有领导者。
      - until: s2 has committed 1
        wait: 260
        en: s1 wins the election, and its heartbeats tell the followers who the leader is.
        zh: s1 赢得选举。跟随者从心跳中得知谁是领导者。
      - do: retry at s2
        expect: call 2 is redirected
        introduces: [Retry]
        picture: redirect
        en: >-
          The client sends the same request again, which you can also do with its Retry button.
          Followers don't accept writes, so s2 redirects it to s1.
        zh: 客户端重试同一个请求，你也可以用“重试”按钮这样做。跟随者不接收写入，所以 s2 把它重定向到 s1。
      - do: retry at s1
        until: call 3 returns 4
        en: >-
          The write succeeds on s1. Alternatively, a follower can forward the write on the client's
          behalf.
        zh: 写入在 s1 上成功了。另一种做法是由跟随者替客户端转发写入。
  - title: { en: Reading from the leader, zh: 从领导者读取 }
    scenarios: S26
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: read at s1
        until: s1 sends heartbeat to s2
        expect: call 1 is waiting
        en: >-
          When a strong read arrives, s1 notes its commit index and sends a round of heartbeats to
          check that it's still the leader. This technique is called ReadIndex.
        zh: 收到强一致读时，s1 记下当前的提交索引，再发出一轮心跳，确认自己仍是领导者。这种方法叫 ReadIndex。
      - until: call 1 returns 0
        en: >-
          Once a majority has confirmed, counting s1 itself, s1 serves the read. A "lease read"
          skips this round trip, but relies on the nodes' clocks running at similar speeds.
        zh: 算上自己，多数派确认之后，s1 才返回结果。“租约读”能省去这次往返，但要求各节点的时钟快慢相近。
      - do: isolate s1
        until: s2 has committed 2
        expect: s1 is leader
        en: To see why the check matters, we partition s1. s2 wins term 2, and s1 has no idea.
        zh: 为了说明这次确认的意义，我们把 s1 隔离。s2 赢得任期 2，而 s1 毫不知情。
      - do: x = 7 at s2
        until: call 2 returns 7
        expect: s1 has x = 0
        en: s2 commits x = 7, so s1's copy is now out of date.
        zh: s2 提交了 x = 7，s1 上的副本就此过时。
      - do: read at s1
        wait: 100
        expect: [call 3 is waiting, s1 is leader]
        en: >-
          A strong read on s1 now has to wait, because s1 can't reach a majority. It will never
          return the stale value 0.
        zh: s1 联系不上多数派，所以发给它的强一致读只能等待，绝不会返回旧值 0。
  - title: { en: Retrying safely, zh: 安全地重试 }
    scenarios: S27
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: x += 1 at s1
        until: s2 sends acknowledgement to s1
        en: A client increments x. The entry reaches every node, so it will survive a crash.
        zh: 客户端把 x 加一。这个条目已到达所有节点，即使发生宕机也不会丢失。
      - do: stop s1
        until: s2 has x = 1
        expect: call 1 is unknown
        en: >-
          s1 crashes before it can reply. The next leader applies the increment, but the client has
          no way of knowing that.
        zh: s1 没来得及应答就宕机了。下一任领导者应用了这次加一，但客户端无从得知。
      - do: retry at s2
        until: call 2 returns 1
        expect: [s2 stores empty; x += 1; empty; x += 1, s2 has x = 1]
        en: >-
          The client retries with the same request ID. The cluster recognizes the ID and returns the
          original result, so x ends up as 1 rather than 2.
        zh: 客户端用同一个请求 ID 重试。集群认出了这个 ID，直接返回第一次的结果，所以 x 是 1 而不是 2。
