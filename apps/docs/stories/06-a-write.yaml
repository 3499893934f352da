title: { en: The life of a write, zh: 一次写入的旅程 }
question:
  en: When is it safe to tell the client that its write has succeeded?
  zh: 什么时候才能放心地告诉客户端写入成功了？
rule:
  en: >-
    The leader waits until a majority has stored an entry before it applies the entry and replies to
    the client.
  zh: 领导者要等多数派保存了条目之后，才应用它并应答客户端。
exercise:
  en: >-
    Stop both followers and write to the leader. Then restart one follower, and click the leader to
    watch nextIndex and matchIndex change.
  zh: 停掉两个跟随者，再向领导者写入。然后重启其中一个，点击领导者，观察 nextIndex 和 matchIndex 的变化。
source: { path: packages/core/src/rules/commit.ts, name: advanceCommit }
scenes:
  - title: { en: Reaching a majority, zh: 到达多数派 }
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
          The client writes x = 4. The leader appends it to its log and sends it to the followers.
          The dashed outline means that the entry isn't safe, or "committed", yet, so x is still 0.
        zh: 客户端写入 x = 4。领导者把它追加到日志，并发给跟随者。虚线框表示条目还不安全，即尚未“提交”，所以 x 仍是 0。
      - until: s2 sends acknowledgement to s1
        expect: [s2 stores empty; x = 4, s2 has x = 0, call 1 is waiting]
        en: >-
          Each follower writes the entry to disk before acknowledging it. Meanwhile, the client is
          still waiting.
        zh: 每个跟随者先把条目写入磁盘，再回复确认。此时客户端仍在等待。
      - until: call 1 returns 4
        expect: [s1 has x = 4, s2 has x = 0]
        picture: response
        en: >-
          With the first acknowledgement, two of the three nodes are known to have the entry, so
          it's committed. The leader sets x to 4 and finally replies to the client.
        zh: 收到第一个确认时，三个节点中已确定有两个保存了条目，条目就此提交。领导者把 x 设为 4，这才应答客户端。
      - until: [s2 has x = 4, s3 has x = 4]
        en: >-
          The followers learn about the commit from the next AppendEntries, in this case a
          heartbeat. Now they apply the entry too.
        zh: 跟随者从下一条 AppendEntries（这里是心跳）得知条目已提交，随后也应用它。
  - title: { en: Preventing gaps, zh: 不留空洞 }
    scenarios: S18
    nodes: 3
    leader: s1
    # Shift the timing so that a heartbeat doesn't reveal the gap before x = 7 does.
    prepare:
      - { wait: 25 }
    steps:
      - do: [x = 4 at s1, drop s1 to s3]
        until: [s2 stores empty; x = 4, call 1 returns 4]
        expect: s3 stores empty
        en: >-
          s2 stores x = 4, but the message to s3 is lost. The write still succeeds, because s1 and
          s2 form a majority.
        zh: s2 保存了 x = 4，但发给 s3 的消息丢失了。由于 s1 和 s2 构成多数派，写入仍然成功。
      - do: x = 7 at s1
        until: s1 sends append to s3
        introduces: [prevLogIndex]
        picture: previous-entry
        en: >-
          Next, the leader sends x = 7. Each AppendEntries also identifies the preceding entry, here
          index 2 (prevLogIndex) from term 1 (prevLogTerm).
        zh: 接着，领导者发送 x = 7。每条 AppendEntries 都会指明前一个条目，这里是索引 2（prevLogIndex）、任期 1（prevLogTerm）。
      - until: s3 sends rejection to s1
        expect: [s2 stores empty; x = 4; x = 7, s3 stores empty]
        en: >-
          s2 has the preceding entry, so it accepts x = 7. s3 doesn't, and refuses rather than leave
          a gap in its log.
        zh: s2 有前一个条目，所以接受 x = 7。s3 没有，为了不在日志中留下空洞，它选择拒绝。
      - until: s1 sends append to s3
        expect: s1 has nextIndex 2 and matchIndex 1 for s3
        introduces: [nextIndex]
        en: >-
          The leader tracks how much of each follower's log matches its own (matchIndex) and what to
          send next (nextIndex). s3 only matches up to index 1, so s1 resends from index 2.
        zh: 领导者记录着每个跟随者的日志匹配到哪里（matchIndex），以及接下来该发哪个条目（nextIndex）。s3 只匹配到索引 1，所以从索引 2 重发。
      - until: s3 stores empty; x = 4; x = 7
        en: >-
          s3 has caught up. Because every entry has to pass this check, two logs that match at one
          entry must also match at all the earlier ones.
        zh: s3 追上了进度。每个条目都要通过这项检查，所以两份日志只要在某个条目上匹配，之前的条目就一定都匹配。
