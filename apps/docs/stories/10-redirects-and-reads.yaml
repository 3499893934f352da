title: { en: Redirects and reads, zh: 重定向与读请求 }
question:
  en: How does a client find the leader, and how can it trust the leader's response?
  zh: 客户端怎样找到领导者，又凭什么相信领导者的回答？
rule:
  en: >-
    Followers redirect writes to the leader, and a leader serves a strong read only after a
    majority has confirmed that it still leads.
  zh: 跟随者把写请求重定向到领导者；领导者只有在多数派确认它仍是领导者之后，才回答强一致读。
exercise:
  en: Send x += 1, wait for the response, and press Retry. Then send a new x += 1 and compare.
  zh: 发送 x += 1，等到应答后点击“重试”。再发送一次新的 x += 1，比较两者的结果。
source: { path: packages/core/src/rules/reads.ts, name: confirmReads }
scenes:
  - title: { en: A redirect, zh: 重定向 }
    scenarios: S25
    nodes: 3
    favour: s1
    steps:
      - do: x = 4 at s2
        expect: call 1 is no leader
        en: A client writes before any election. s2 responds at once that it has no leader.
        zh: 客户端在选举之前发来写入。s2 立即回答：没有领导者，请稍后重试。
      - until: s2 has committed 1
        wait: 260
        en: s1 wins the election. Its heartbeats tell the followers who leads.
        zh: s1 赢得选举。跟随者从心跳中得知谁是领导者。
      - do: retry at s2
        expect: call 2 is redirected
        introduces: [Retry]
        picture: redirect
        en: >-
          The client sends the same request again, as its button Retry does. A follower accepts no
          writes, so s2 redirects the client to s1.
        zh: 客户端重试，把同一个请求再发一次。跟随者不接收写入，于是 s2 把它重定向到 s1。
      - do: retry at s1
        until: call 3 returns 4
        en: The write succeeds at s1. A follower can also forward the write for the client.
        zh: 写入在 s1 上成功了。跟随者也可以替客户端转发这次写入。
  - title: { en: A read at the leader, zh: 在领导者上读 }
    scenarios: S26
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: read at s1
        until: s1 sends heartbeat to s2
        expect: call 1 is waiting
        en: >-
          A strong read arrives at the leader. s1 notes its commit index and sends heartbeats, to
          check that it still leads. This method is called ReadIndex.
        zh: 一次强一致读到达领导者。s1 记下当前的提交索引，并发出心跳，确认自己仍是领导者。这种方法叫 ReadIndex。
      - until: call 1 returns 0
        en: >-
          Counting s1 itself, a majority has confirmed, so s1 serves the read. A "lease read" would
          skip this round, and trust the speed of the clocks instead.
        zh: 算上 s1 自己，多数派已经确认，s1 这才回答。“租约读”可以省去这一轮心跳，但它依赖各节点时钟的快慢。
      - do: isolate s1
        until: s2 has committed 2
        expect: s1 is leader
        en: s1 is cut off. s2 wins term 2, but s1 does not learn that.
        zh: s1 被隔离。s2 赢得任期 2，而 s1 并不知情。
      - do: x = 7 at s2
        until: call 2 returns 7
        expect: s1 has x = 0
        en: s2 commits x = 7. The copy on s1 is now out of date.
        zh: s2 提交了 x = 7。s1 上的副本已经过期。
      - do: read at s1
        wait: 100
        expect: [call 3 is waiting, s1 is leader]
        en: A strong read at s1 waits, because no majority confirms s1. It never returns the old 0.
        zh: 发往 s1 的强一致读只能等待，因为没有多数派确认 s1。它绝不会返回旧值 0。
  - title: { en: A retry counts once, zh: 重试只生效一次 }
    scenarios: S27
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: x += 1 at s1
        until: s2 sends acknowledgement to s1
        en: A client increments x. The entry is on all nodes, so it will survive.
        zh: 客户端把 x 加一。这条日志已在所有节点上，因此不会丢失。
      - do: stop s1
        until: s2 has x = 1
        expect: call 1 is unknown
        en: >-
          s1 stops before it responds, and the next leader applies the increment. The client cannot
          know that.
        zh: s1 没来得及应答就宕机了，下一任领导者应用了这次加一。但客户端无从知道。
      - do: retry at s2
        until: call 2 returns 1
        expect: [s2 stores empty; x += 1; empty; x += 1, s2 has x = 1]
        en: >-
          The client retries with the same call number. The state remembers that number and returns
          the first result. x is 1, not 2.
        zh: 客户端用同一个请求编号重试。状态机记得这个编号，直接返回第一次的结果。x 是 1，而不是 2。
