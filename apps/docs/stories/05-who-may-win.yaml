title: { en: Who can become leader, zh: 谁能当选 }
question:
  en: Could a node that missed a write become leader and erase that write?
  zh: 错过了某次写入的节点，会不会当上领导者并抹掉这次写入？
rule:
  en: >-
    A node only votes for a candidate whose log is at least as up to date as its own. It compares
    the terms of the last entries first, and then their indexes.
  zh: 节点只把票投给日志至少和自己一样新的候选人：先比较最后一个条目的任期，再比较它的索引。
exercise:
  en: Go back to the second step and force s3 to time out as often as you like. Can it ever win?
  zh: 回到第二步，反复强制 s3 超时。它有可能当选吗？
source: { path: packages/core/src/rules/election.ts, name: logRejection }
scenes:
  - title: { en: A candidate that's behind, zh: 日志落后的候选人 }
    scenarios: [S11, S20]
    nodes: 3
    leader: s1
    steps:
      - do: [cut s1 s3, x = 4 at s1]
        until: [call 1 returns 4, s2 has x = 4]
        expect: s3 stores empty
        introduces: [log]
        en: >-
          Nodes record writes in a log, where each entry has a number called its index. Every new
          leader adds an empty entry first, so x = 4 is at index 2. A cut link keeps it from
          reaching s3.
        zh: 节点把写入记在日志里，每个条目的编号叫索引。新领导者总会先追加一个空条目，所以 x = 4 位于索引 2。由于链路断开，s3 没有收到它。
      - do: [stop s1, mend s1 s3, fire s3, favour s2]
        until: s3 sends vote request to s2
        expect: s3 is in term 2
        picture: log-behind
        en: >-
          s1 crashes, and we force s3 to time out. Its RequestVote describes the last entry in its
          log, which has index 1 (lastLogIndex) and term 1 (lastLogTerm).
        zh: s1 宕机，我们强制 s3 超时。它的 RequestVote 写明了自己的最后一个条目：索引 1（lastLogIndex），任期 1（lastLogTerm）。
      - until: s2 rejects s3 because logBehind
        expect: s2 is in term 2
        en: >-
          s2 adopts term 2, but refuses to vote for s3 because its own log is more up to date. Since
          it didn't vote, its timer keeps running.
        zh: s2 更新到任期 2，但它的日志比 s3 的新，所以拒绝投票。既然没有投票，它的计时器就继续倒数。
      - until: s2 is leader
        expect: s3 voted for s2
        en: s2 times out and wins with s3's vote. Only a node that has x = 4 could have won.
        zh: s2 超时后参选，凭 s3 的一票当选。只有保存了 x = 4 的节点才可能当选。
      - until: s3 has x = 4
        en: >-
          x = 4 survived, and not by luck. A write needs a majority to succeed, a candidate needs a
          majority to win, and any two majorities have a node in common.
        zh: x = 4 保住了，这并非侥幸：写入成功需要多数派，当选也需要多数派，而任意两个多数派必有共同的节点。
  - title: { en: Longer isn't always newer, zh: 更长不等于更新 }
    scenarios: S11
    nodes: 3
    leader: s1
    prepare:
      - { do: [isolate s1, x = 1 at s1, x = 2 at s1, fire s2], until: s3 has committed 2 }
      - { do: [stop s1, stop s2, favour s3], wait: 20 }
      # Make s1 use up term 2 while it's partitioned. Otherwise s3 would reject s1 because it has
      # already voted in that term, rather than because s1's log is behind.
      - { do: [start s1, fire s1], wait: 20 }
      - { do: [stop s1] }
    steps:
      - do: [reconnect s1, start s1]
        expect: [s1 stores empty; x = 1; x = 2, s3 stores empty; empty, s1 has x = 0]
        en: >-
          s1's log is the longest, but it ends in term 1. Its two writes never reached a majority,
          so x is still 0. s3's log is shorter, but ends in term 2.
        zh: s1 的日志最长，但止于任期 1。其中两次写入没有到达多数派，所以 x 仍是 0。s3 的日志较短，却止于任期 2。
      - do: fire s1
        until: s3 rejects s1 because logBehind
        expect: s1 is in term 3
        picture: term-before-length
        en: >-
          s1 asks for votes in term 3, and s3 refuses. A log that ends in a later term counts as
          more up to date, even if it's shorter.
        zh: s1 为任期 3 请求投票，s3 拒绝了。最后一个条目的任期越高，日志就越新，哪怕它更短。
      - until: s3 is leader
        expect: s1 voted for s3
        en: >-
          By the same rule, s1 votes for s3. Length only matters when both logs end in the same
          term. We'll see what happens to leftover writes like s1's in chapter 7.
        zh: 按同一条规则，s1 把票投给了 s3。只有两份日志止于同一任期时，才比较长度。s1 上这类遗留的写入会怎样，第 7 章再讲。
