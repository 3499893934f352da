title: { en: The way of a write, zh: 一次写入的旅程 }
question:
  en: At which moment is a write safe, so that the client may get its response?
  zh: 一次写入到什么时候才算安全，可以答复客户端？
rule:
  en: The leader applies an entry and responds to the client only after a majority has stored it.
  zh: 只有多数派保存了一条日志之后，领导者才应用它并答复客户端。
exercise:
  en: Stop both followers and write to the leader. Then start one follower again.
  zh: 停掉两个跟随者，再向领导者写入。然后重新启动其中一个跟随者。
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
        en: >-
          A client writes x = 4. The leader appends the entry to its log and sends it on. The dashed
          border means "not committed": x is still 0.
        zh: 客户端写入 x = 4。领导者把它追加到日志，并发给跟随者。虚线框表示尚未提交：x 仍然是 0。
      - until: s2 sends acknowledgement to s1
        expect: [s2 stores empty; x = 4, s2 has x = 0, call 1 is waiting]
        en: The followers write the entry to their disks, and then acknowledge it.
        zh: 跟随者先把这条日志写入磁盘，然后回复确认。
      - until: call 1 returns 4
        expect: [s1 has x = 4, s2 has x = 0]
        en: >-
          With the first acknowledgement, two of three nodes have the entry: it is committed. s1
          applies it, and responds with the result and the index 2.
        zh: 收到第一个确认时，三个节点中已有两个保存了它，这条日志就提交了。s1 应用它，把结果和索引 2 答复给客户端。
      - until: [s2 has x = 4, s3 has x = 4]
        en: The followers apply the entry when the leader tells them that it is committed.
        zh: 跟随者从领导者那里得知它已提交之后，才应用这条日志。
  - title: { en: No gaps, zh: 不留空洞 }
    scenarios: S18
    nodes: 3
    leader: s1
    steps:
      - do: [x = 4 at s1, drop s1 to s3]
        until: s2 stores empty; x = 4
        expect: s3 stores empty
        en: s2 stores x = 4. The same message to s3 is lost.
        zh: s2 保存了 x = 4。发给 s3 的同一条消息丢失了。
      - do: x = 7 at s1
        until: s1 sends append to s3
        en: >-
          The leader offers x = 7. It names only the entry before the new entry: index 2, term 1.
        zh: 领导者发来 x = 7，同时只指明它的前一条日志：索引 2，任期 1。
      - until: s3 sends rejection to s1
        expect: [s2 stores empty; x = 4; x = 7, s3 stores empty]
        en: s2 has that entry and accepts. s3 lacks it and refuses, because its log would get a gap.
        zh: s2 有那条日志，于是接受。s3 没有，于是拒绝，否则它的日志会出现空洞。
      - until: s3 stores empty; x = 4; x = 7
        en: >-
          s1 goes back and sends both entries. Every entry passed this check, so one matching entry
          proves that all earlier entries match too.
        zh: s1 向前回退，把两条日志一起发来。每条日志都经过这项检查，所以只要一条匹配，它之前的所有日志就都匹配。
