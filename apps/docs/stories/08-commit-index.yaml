title: { en: The commit index, zh: 提交索引 }
question:
  en: How does a follower learn that an entry is committed? Is a majority always enough?
  zh: 跟随者怎样得知一条日志已经提交？到达多数派就一定够了吗？
rule:
  en: >-
    A leader commits an entry of its own term once a majority has it, together with all earlier
    entries, and sends the commit index in appends and heartbeats.
  zh: 领导者在本任期的日志到达多数派时提交它，连同之前的所有日志；提交索引随追加消息和心跳传给跟随者。
exercise:
  en: In the first scene, drop the heartbeat that carries commit index 2. When does s2 apply x = 4?
  zh: 在第一个场景中，丢弃带有提交索引 2 的心跳。s2 什么时候才应用 x = 4？
source: { path: packages/core/src/rules/commit.ts, name: advanceCommit }
scenes:
  - title: { en: In a heartbeat, zh: 随心跳传递 }
    scenarios: S17
    nodes: 3
    leader: s1
    steps:
      - do: [cut s1 s3, x = 4 at s1]
        until: s1 has committed 2
        expect: [s2 stores empty; x = 4, s2 has committed 1]
        en: >-
          The link to s3 is cut. s1 has committed up to x = 4, so its commit index is 2. s2 stores
          that entry too, but does not know that it is committed.
        zh: 通往 s3 的链路断了。s1 已提交到 x = 4，所以它的提交索引是 2。s2 也保存了这条日志，但还不知道它已提交。
      - wait: 7
        until: s1 sends heartbeat to s2
        introduces: [leaderCommit]
        picture: leader-commit
        en: >-
          No further write follows. A heartbeat carries the commit index instead, in the field
          leaderCommit.
        zh: 之后没有新的写入，于是由心跳在 leaderCommit 字段中捎上提交索引。
      - until: s2 has x = 4
        expect: s2 has committed 2
        en: s2 raises its commit index to 2 and applies x = 4.
        zh: s2 把提交索引更新为 2，并应用 x = 4。
      - do: mend s1 s3
        until: s1 sends heartbeat to s3
        expect: s3 has committed 1
        en: >-
          The link returns. The heartbeat to s3 says only leaderCommit 1: a follower commits no
          further than its log is known to match the leader's.
        zh: 链路恢复。发给 s3 的心跳中，leaderCommit 只有 1：跟随者的提交索引不会超过已确认与领导者一致的位置。
      - until: s3 has x = 4
        en: s3 receives the entry, and the commit index with it.
        zh: s3 收到这条日志，同时也收到了提交索引。
  - title: { en: A majority is not enough, zh: 多数派还不够 }
    scenarios: S24
    nodes: 5
    leader: s1
    oneEntryPerAppend: true
    steps:
      - do: [x = 4 at s1, drop s1 to s3, drop s1 to s4, drop s1 to s5]
        until: s2 stores empty; x = 4
        en: In term 1, the write x = 4 reaches only s1 and s2.
        zh: 在任期 1，写入 x = 4 只到达了 s1 和 s2。
      - do: [stop s1, fire s5]
        until: s5 is leader
        expect: s5 stores empty; empty
        en: >-
          s1 stops. s5 wins term 2 with its own vote and those of s3 and s4, and appends an empty
          entry at index 2.
        zh: s1 宕机。s5 靠自己、s3 和 s4 的选票赢得任期 2，并在索引 2 追加了一条空日志。
      - do: [drop s5 to s2, drop s5 to s3, drop s5 to s4, stop s5, start s1, fire s1, fire s1]
        until: s1 is leader
        expect: s1 is in term 3
        en: >-
          s5 stops before its entry arrives anywhere. s1 returns, fails in term 2, and wins term 3.
        zh: s5 的日志还没送到任何节点，它就宕机了。s1 恢复，在任期 2 落选，随后赢得任期 3。
      - do: cut s1 s4
        wait: 60
        expect: [s3 stores empty; x = 4, s1 has x = 0]
        picture: old-entry
        en: >-
          Cut off from s4, s1 copies x = 4 to s3. Three of five nodes have it. Yet s1 does not
          commit it: the entry is of an earlier term.
        zh: s1 与 s4 断开，把 x = 4 复制到 s3。五个节点中已有三个保存了它，但 s1 并不提交：它属于较早的任期。
      - do: [drop s1 to s3, stop s1, mend s1 s4, start s5, fire s5, fire s5]
        until: [s2 stores empty; empty; empty, s3 stores empty; empty; empty]
        expect: s5 is leader
        en: >-
          This is why: s1 stops, and s5 wins again, because its last term 2 beats term 1. It
          overwrites x = 4. No client was told that the write had succeeded.
        zh: 原因就在这里：s1 宕机后，s5 最后的任期 2 高于任期 1，于是再次当选，并覆盖了 x = 4。好在没有客户端被告知写入成功。
  - title: { en: An entry of the new term, zh: 借本任期的日志提交 }
    scenarios: S24
    nodes: 3
    leader: s1
    prepare:
      - { do: x = 4 at s1, until: s2 stores empty; x = 4 }
    steps:
      - do: [stop s1, fire s2]
        until: s2 sends append to s3
        expect: [s2 stores empty; x = 4; empty, s2 has x = 0]
        en: >-
          s1 stopped before it could commit x = 4. The new leader s2 does not count the copies of
          that old entry. It sends an empty entry of its own term.
        zh: s1 没来得及提交 x = 4 就宕机了。新领导者 s2 不去数这条旧日志的副本，而是发出一条本任期的空日志。
      - until: s2 has committed 3
        expect: s2 has x = 4
        en: >-
          The empty entry is on a majority, so no node without it can win. Committing it also
          commits x = 4.
        zh: 空日志到达多数派后，没有它的节点就再也无法当选。提交它的同时，x = 4 也一并提交了。
