title: { en: Conflicting logs, zh: 日志冲突 }
question:
  en: If two nodes have different entries at the same index, which entry wins?
  zh: 如果两个节点在同一个索引上的条目不同，该保留哪一个？
rule:
  en: >-
    The leader finds the last entry where both logs have the same index and term. The follower
    replaces everything after that point with the leader's entries.
  zh: 领导者找到两份日志中索引和任期都相同的最后一个条目，跟随者把此后的内容全部换成领导者的条目。
exercise:
  en: >-
    Cut both of the leader's links and send it a write. Once there's a new leader, write to that one
    too, and then restore the links.
  zh: 切断领导者的两条链路并向它写入。等新领导者选出后，也向它写入一次，再恢复链路。
source: { path: packages/core/src/rules/replication.ts, name: onAppendRequest }
scenes:
  - title: { en: Same index but different terms, zh: 索引相同，任期不同 }
    scenarios: [S19, S21]
    nodes: 3
    leader: s1
    steps:
      - do: [isolate s1, x = 4 at s1, x = 5 at s1]
        wait: 20
        expect: s1 stores empty; x = 4; x = 5
        en: >-
          s1 is partitioned from the other nodes. It accepts two writes in term 1, but can't
          replicate them.
        zh: 网络分区把 s1 和其他节点隔开了。它在任期 1 接收了两次写入，却无法复制出去。
      - do: fire s2
        until: s2 has committed 2
        en: Meanwhile, s2 wins term 2 and commits its empty entry at index 2.
        zh: 与此同时，s2 赢得任期 2，并在索引 2 提交了自己的空条目。
      - do: x = 7 at s2
        until: s3 has x = 7
        en: s2 then commits x = 7 at index 3. Now s1 and s2 disagree about indexes 2 and 3.
        zh: 随后 s2 在索引 3 提交了 x = 7。现在 s1 和 s2 在索引 2、3 上的条目都不一样。
      - do: [mend s1 s3, fire s3]
        until: s3 sends append to s1
        expect: s3 is leader
        picture: conflict
        en: >-
          We reconnect s1 to s3 and force an election. s3 wins term 3 and sends s1 a new entry, with
          prevLogIndex 3 and prevLogTerm 2.
        zh: 我们恢复 s1 到 s3 的链路，并强制一次选举。s3 赢得任期 3，向 s1 发送新条目，prevLogIndex 是 3，prevLogTerm 是 2。
      - until: s1 sends rejection to s3
        expect: s1 stores empty; x = 4; x = 5
        en: >-
          s1 does have an entry at index 3, but it's from term 1 rather than term 2, so s1 rejects
          the message.
        zh: s1 在索引 3 上确实有条目，但它属于任期 1 而不是任期 2，所以 s1 拒绝了这条消息。
      - until: s1 has x = 7
        expect: [s1 stores empty; empty; x = 7; empty, call 1 is lost, call 2 is lost]
        en: >-
          The logs last agree at index 1, so s1 replaces everything after it. That's safe because
          its two writes were never committed. The client is told that they were lost.
        zh: 两份日志只匹配到索引 1，于是 s1 替换了此后的所有条目。那两次写入从未提交，所以这样做是安全的。客户端会得知它们已丢失。
  - title: { en: Catching up, zh: 追赶进度 }
    scenarios: S22
    nodes: 3
    leader: s1
    steps:
      - do: [stop s3, x = 1 at s1, x = 2 at s1, x = 3 at s1, x = 4 at s1]
        until: s2 has x = 4
        en: The cluster commits four writes while s3 is down.
        zh: s3 宕机期间，集群提交了四次写入。
      - do: start s3
        until: s3 sends rejection to s1
        en: >-
          s3 restarts and rejects a probe, an AppendEntries that only compares logs. Its reply
          points to the last entry that might match, so s1 doesn't have to search one entry at a
          time.
        zh: s3 重启后拒绝了探测，即只用来比对日志的 AppendEntries。它在回复中指出最后一个可能匹配的条目，s1 就不必逐条回退了。
      - until: s3 has x = 4
        en: >-
          s1 sends all the missing entries in one batch. Even a longer gap wouldn't have taken more
          probes.
        zh: s1 一次就发来了所有缺失的条目。即使落后更多，也不需要更多的探测。
  - title: { en: Sending a snapshot, zh: 发送快照 }
    scenarios: S22
    nodes: 3
    leader: s1
    prepare:
      - { do: [stop s3, x = 1 at s1, x = 2 at s1, x = 4 at s1], until: s2 has x = 4 }
    steps:
      - do: compact s1
        expect: s1 has x = 4
        en: >-
          A log can't grow forever, so s1 saves a snapshot of its state and deletes the entries that
          it covers.
        zh: 日志不能无限增长，所以 s1 把状态保存为快照，并删除快照已涵盖的条目。
      - do: start s3
        until: s1 sends snapshot to s3
        picture: snapshot
        en: >-
          When s3 restarts, the entries it needs are gone, so the leader sends the snapshot instead.
        zh: s3 重启时，它需要的条目已被删除，于是领导者改为发送快照。
      - until: s3 has x = 4
        en: s3 installs the snapshot, and normal replication resumes from there.
        zh: s3 安装快照，之后从这个位置继续正常复制。
