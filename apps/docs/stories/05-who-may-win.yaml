title: { en: Who may win, zh: 谁能当选 }
question:
  en: Could a node that missed a write become the leader and erase that write?
  zh: 一个错过了某次写入的节点，会不会当上领导者并抹掉这次写入？
rule:
  en: >-
    A node votes only for a candidate whose log is at least as up to date as its own: it compares
    the last term first, and then the last index.
  zh: 节点只把票投给日志至少和自己一样新的候选人：先比较最后一条日志的任期，再比较它的索引。
exercise:
  en: Go back to the second step, and fire the timer of s3 as often as you like. Can s3 ever win?
  zh: 回到第二步，随意多次触发 s3 的计时器。s3 有可能当选吗？
source: { path: packages/core/src/rules/election.ts, name: logRejection }
scenes:
  - title: { en: A candidate that is behind, zh: 日志落后的候选人 }
    scenarios: [S11, S20]
    nodes: 3
    leader: s1
    steps:
      - do: [cut s1 s3, x = 4 at s1]
        until: [call 1 returns 4, s2 has x = 4]
        expect: s3 stores empty
        introduces: [log]
        en: >-
          Each node keeps its writes in a log: entries numbered by index. A leader marks its new
          term with an empty entry. x = 4 is at index 2, but a cut link keeps it from s3.
        zh: 每个节点把写入记在日志里：每格一条，编号叫索引。领导者用一条空日志标记新任期的开始。x = 4 在索引 2 上，但链路断了，s3 没有收到。
      - do: [stop s1, mend s1 s3, fire s3, favour s2]
        until: s3 sends vote request to s2
        expect: s3 is in term 2
        picture: log-behind
        en: >-
          s1 stops, and we fire the timer of s3. Its RequestVote says where its log ends: at index 1
          (lastLogIndex), with an entry of term 1 (lastLogTerm).
        zh: s1 宕机，我们触发 s3 的计时器。它在 RequestVote 中写明自己日志的末尾：索引 1（lastLogIndex），任期 1（lastLogTerm）。
      - until: s2 rejects s3 because logBehind
        expect: s2 is in term 2
        en: >-
          s2 adopts term 2 but rejects the vote, because its own log is more up to date. A rejection
          does not restart its timer.
        zh: s2 采用了任期 2，但拒绝投票，因为它自己的日志比 s3 的新。拒绝投票不会重置它的计时器。
      - until: s2 is leader
        expect: s3 voted for s2
        en: s2 times out, and s3 votes for it. Only a node that has x = 4 could win.
        zh: s2 超时后参选，s3 把票投给了它。只有持有 x = 4 的节点才可能当选。
      - until: s3 has x = 4
        en: >-
          x = 4 has survived. A client gets its OK only when a majority has the write, and a winner
          needs a majority. Any two majorities share a node.
        zh: x = 4 保住了。写入到达多数派，客户端才会得到成功应答；当选也需要多数派，而任意两个多数派必有共同的节点。
  - title: { en: Term before length, zh: 先比任期，再比长度 }
    scenarios: S11
    nodes: 3
    leader: s1
    prepare:
      - { do: [isolate s1, x = 1 at s1, x = 2 at s1, fire s2], until: s3 has committed 2 }
      - { do: [stop s1, stop s2, favour s3], wait: 20 }
      # s1 uses up term 2 while it is cut off. Otherwise s3 would reject it for its earlier vote.
      - { do: [start s1, fire s1], wait: 20 }
      - { do: [stop s1] }
    steps:
      - do: [reconnect s1, start s1]
        expect: [s1 stores empty; x = 1; x = 2, s3 stores empty; empty, s1 has x = 0]
        en: >-
          s1 has the longest log, but it ends in term 1. Its two writes reached no majority, so x is
          still 0. The log of s3 is shorter and ends in term 2.
        zh: s1 的日志最长，但末尾属于任期 1。那两次写入没有到达多数派，所以 x 仍是 0。s3 的日志较短，末尾属于任期 2。
      - do: fire s1
        until: s3 rejects s1 because logBehind
        expect: s1 is in term 3
        picture: term-before-length
        en: >-
          s1 requests votes for term 3, and s3 rejects it. The log whose last entry has the later
          term is more up to date, even if it is shorter.
        zh: s1 为任期 3 请求投票，s3 拒绝了它：不论长短，最后一条的任期较高的日志才算较新。
      - until: s3 is leader
        expect: s1 voted for s3
        en: >-
          s1 votes for s3 by the same rule. The length decides only between equal last terms.
          Chapter 7 shows how the leader replaces entries like the two writes of s1.
        zh: 按同一条规则，s1 把票投给了 s3。只有最后的任期相同时，才比较日志的长度。第 7 章会讲领导者如何替换 s1 的这类日志。
