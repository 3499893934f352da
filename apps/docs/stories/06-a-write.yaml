title: { en: The way of a write, zh: 一次写入的旅程 }
question:
  en: At which moment is a write safe, so that the client may get its response?
  zh: 一次写入到什么时候才算安全，可以答复客户端？
rule:
  en: The leader applies an entry and responds to the client only after a majority has stored it.
  zh: 只有多数派保存了一条日志之后，领导者才应用它并答复客户端。
exercise:
  en: >-
    Stop both followers and write to the leader. Start one follower again, and click the leader to
    watch nextIndex and matchIndex.
  zh: 停掉两个跟随者，再向领导者写入。然后重启其中一个，并点击领导者，观察 nextIndex 和 matchIndex。
source: { path: packages/core/src/rules/commit.ts, name: advanceCommit }
scenes:
  - title: { en: To a majority, zh: 到达多数派 }
    scenarios: S16
    nodes: 3
    leader: s1
    steps:
      - do: x = 4 at s1
        until: s1 sends append to s2
        expect: [s1 stores empty; x = 4, s1 has x = 0, call 1 is waiting]
        introduces: [commit]
        picture: append-entries
        en: >-
          The client writes x = 4 and waits. The leader adds an entry to its log and sends it out.
          An entry is dashed until it is safe, which is called "committed". x is still 0.
        zh: 客户端写入 x = 4，然后等待。领导者把它追加到日志并发给跟随者。日志安全了才叫“已提交”，在此之前画成虚线框。x 仍然是 0。
      - until: s2 sends acknowledgement to s1
        expect: [s2 stores empty; x = 4, s2 has x = 0, call 1 is waiting]
        en: >-
          The followers write the entry to their disks, and then acknowledge it. The client is still
          waiting.
        zh: 跟随者先把这条日志写入磁盘，然后回复确认。客户端仍在等待。
      - until: call 1 returns 4
        expect: [s1 has x = 4, s2 has x = 0]
        picture: response
        en: >-
          One acknowledgement and the leader's own copy make a majority: the entry is committed. s1
          applies it to x. Only now does the client get its response.
        zh: 一个确认加上领导者自己的副本，就是多数派：这条日志提交了。s1 把它应用到 x。直到这时，客户端才得到应答。
      - until: [s2 has x = 4, s3 has x = 4]
        en: >-
          The next AppendEntries, here a heartbeat, has told the followers that the entry is
          committed. Now they apply it too.
        zh: 下一条 AppendEntries（这里是心跳）告诉跟随者这条日志已提交，它们这才应用它。
  - title: { en: No gaps, zh: 不留空洞 }
    scenarios: S18
    nodes: 3
    leader: s1
    # Otherwise a heartbeat would reveal the gap before x = 7 does.
    prepare:
      - { wait: 25 }
    steps:
      - do: [x = 4 at s1, drop s1 to s3]
        until: [s2 stores empty; x = 4, call 1 returns 4]
        expect: s3 stores empty
        en: >-
          s2 stores x = 4, but the message to s3 is lost. s1 and s2 are a majority, so the client
          gets its response.
        zh: s2 保存了 x = 4，但发给 s3 的消息丢失了。s1 和 s2 构成多数派，所以客户端得到了应答。
      - do: x = 7 at s1
        until: s1 sends append to s3
        introduces: [prevLogIndex]
        picture: previous-entry
        en: >-
          The leader sends x = 7. AppendEntries also names the entry before the new one: index 2
          (prevLogIndex) of term 1 (prevLogTerm).
        zh: 领导者发来 x = 7。AppendEntries 同时指明它的前一条日志：索引 2（prevLogIndex），任期 1（prevLogTerm）。
      - until: s3 sends rejection to s1
        expect: [s2 stores empty; x = 4; x = 7, s3 stores empty]
        en: s2 has that entry and accepts. s3 lacks it and rejects, because its log would get a gap.
        zh: s2 有那条日志，于是接受。s3 没有，于是拒绝，否则它的日志会出现空洞。
      - until: s1 sends append to s3
        expect: s1 has nextIndex 2 and matchIndex 1 for s3
        introduces: [nextIndex]
        en: >-
          For each follower, s1 notes how far their logs match (matchIndex) and what to send next
          (nextIndex). s3 matches up to 1, so s1 goes back to index 2.
        zh: s1 为每个跟随者记着日志一致到哪里（matchIndex）和接下来发哪一条（nextIndex）。s3 只一致到索引 1，所以 s1 退回到索引 2。
      - until: s3 stores empty; x = 4; x = 7
        en: >-
          s3 has both entries. Every entry passed the check of prevLogIndex, so one matching entry
          proves that all earlier entries match too.
        zh: s3 得到了这两条日志。每条日志都经过 prevLogIndex 的检查，所以只要一条匹配，它之前的所有日志就都匹配。
