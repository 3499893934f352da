title: { en: Conflicting logs, zh: 日志冲突 }
question:
  en: Two nodes have different entries at the same index. Which entry stays?
  zh: 两个节点在同一个索引上有不同的日志，留下哪一条？
rule:
  en: >-
    The leader finds the last entry whose index and term match, and the follower replaces all
    entries after it with the leader's.
  zh: 领导者找到索引和任期都匹配的最后一条日志，跟随者把它之后的日志全部换成领导者的。
exercise:
  en: >-
    Cut both links of the leader and write to it. Wait for a new leader, write there too, and mend
    the links.
  zh: 切断领导者的两条链路并向它写入。等新领导者选出后也向新领导者写入，再恢复链路。
source: { path: packages/core/src/rules/replication.ts, name: onAppendRequest }
scenes:
  - title: { en: Same index and another term, zh: 索引相同，任期不同 }
    scenarios: [S19, S21]
    nodes: 3
    leader: s1
    steps:
      - do: [isolate s1, x = 4 at s1, x = 5 at s1]
        wait: 20
        expect: s1 stores empty; x = 4; x = 5
        en: s1 is cut off and accepts two writes in term 1. They reach no other node.
        zh: s1 被隔离，并在任期 1 接收了两次写入。它们没有到达其他任何节点。
      - do: fire s2
        until: s2 has committed 2
        en: s2 wins term 2, and commits its empty entry at index 2.
        zh: s2 赢得任期 2，并在索引 2 提交了自己的空日志。
      - do: x = 7 at s2
        until: s3 has x = 7
        en: s2 commits x = 7 at index 3. Indexes 2 and 3 now hold different entries on s1 and s2.
        zh: s2 在索引 3 提交了 x = 7。现在 s1 和 s2 在索引 2、3 上的日志都不一样。
      - do: [mend s1 s3, fire s3]
        until: s3 sends append to s1
        expect: s3 is leader
        picture: conflict
        en: >-
          One link of s1 returns. We force an election, and s3 wins term 3. It offers s1 a new
          entry, with prevLogIndex 3 and prevLogTerm 2.
        zh: s1 的一条链路恢复。我们强制一次选举，s3 赢得任期 3。它发给 s1 一条新日志，prevLogIndex 是 3，prevLogTerm 是 2。
      - until: s1 sends rejection to s3
        expect: s1 stores empty; x = 4; x = 5
        en: s1 has an entry at index 3, but of term 1. The terms differ, so s1 rejects the offer.
        zh: s1 在索引 3 上确实有日志，但属于任期 1。任期不同，所以 s1 拒绝。
      - until: s1 has x = 7
        expect: [s1 stores empty; empty; x = 7; empty, call 1 is lost, call 2 is lost]
        en: >-
          The logs match at index 1, so s1 replaces all later entries. Its two writes were never
          committed, and their client now learns that they are lost.
        zh: 两份日志在索引 1 处匹配，于是 s1 替换了之后的所有日志。那两次写入从未提交，客户端现在得知它们已丢失。
  - title: { en: Far behind, zh: 落后很多 }
    scenarios: S22
    nodes: 3
    leader: s1
    steps:
      - do: [stop s3, x = 1 at s1, x = 2 at s1, x = 3 at s1, x = 4 at s1]
        until: s2 has x = 4
        en: s3 is stopped while four writes commit.
        zh: s3 宕机期间，有四次写入提交了。
      - do: start s3
        until: s3 sends rejection to s1
        en: >-
          s3 returns and rejects a probe: an AppendEntries that only compares logs. s3 names the
          last entry that may match, so s1 need not go back one at a time.
        zh: s3 恢复后拒绝了探测，即只用来比对日志的 AppendEntries。它指明最后一条可能匹配的日志，s1 不必逐条回退。
      - until: s3 has x = 4
        en: One batch brings all missing entries. A longer gap would need no further probes.
        zh: 一批消息就补齐了所有缺失的日志。即使落后更多，也不需要更多的探测。
  - title: { en: A snapshot, zh: 快照 }
    scenarios: S22
    nodes: 3
    leader: s1
    prepare:
      - { do: [stop s3, x = 1 at s1, x = 2 at s1, x = 4 at s1], until: s2 has x = 4 }
    steps:
      - do: compact s1
        expect: s1 has x = 4
        en: A log cannot grow forever. s1 saves its state as a snapshot and deletes the entries.
        zh: 日志不能无限增长。s1 把状态保存为快照，并删除了这些日志。
      - do: start s3
        until: s1 sends snapshot to s3
        picture: snapshot
        en: s3 returns and needs the deleted entries. The leader sends the snapshot instead.
        zh: s3 恢复了，需要那些已删除的日志。领导者改为发送快照。
      - until: s3 has x = 4
        en: s3 installs the snapshot, and continues with the log from there.
        zh: s3 安装快照，然后从那里继续接收日志。
