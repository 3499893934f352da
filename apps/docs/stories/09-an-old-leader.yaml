title: { en: An old leader returns, zh: 旧领导者归来 }
question:
  en: A leader was cut off and has been replaced without knowing it. Is that a split brain?
  zh: 一个领导者被隔离后已被取代，自己却不知道。这会造成脑裂吗？
rule:
  en: >-
    A node rejects every request of a lower term and responds with its own term, which makes the old
    leader step down.
  zh: 节点拒绝所有任期较低的请求，并在回复中带上自己的任期，旧领导者因此退位。
exercise:
  en: While two nodes lead, write to each of them. Which write gets a response?
  zh: 在两个节点都是领导者时，分别向它们写入。哪一次写入会得到应答？
source: { path: packages/core/src/rules/replication.ts, name: recognizeLeader }
scenes:
  - title: { en: Two leaders, zh: 两个领导者 }
    scenarios: [S15, S23]
    nodes: 3
    leader: s1
    favour: s2
    steps:
      - do: isolate s1
        until: s3 has committed 2
        expect: [s1 is leader, s2 is leader, s2 is in term 2]
        en: >-
          s1 is cut off, and s2 wins term 2. Two nodes now call themselves leader, but in different
          terms. Only s2 reaches a majority and can commit, so this is no split brain.
        zh: s1 被隔离，s2 赢得任期 2。现在有两个节点自认是领导者，但任期不同。只有 s2 能联系到多数派并提交写入，所以这不是脑裂。
      - do: [mend s1 s3, x = 4 at s1]
        until: s1 sends append to s3
        expect: s1 is leader
        en: One link returns. s1 accepts a write and sends it to s3, still with term 1.
        zh: 一条链路恢复了。s1 接收了一次写入并发给 s3，带的仍是任期 1。
      - until: s3 sends rejection to s1
        expect: s3 stores empty; empty
        picture: two-leaders
        en: s3 is in term 2. It rejects the entry, and responds with its term.
        zh: s3 已在任期 2。它拒绝这条日志，并在回复中带上自己的任期。
      - until: s1 is follower
        expect: [s1 is in term 2, call 1 is waiting]
        en: s1 sees the higher term and steps down. It must not report its write as a success.
        zh: s1 看到更高的任期，随即退位。它不能把那次写入报告为成功。
      - do: mend s1 s2
        until: call 1 is lost
        expect: s1 follows s2
        en: s1 follows s2, whose entry replaces x = 4. The client learns that it has to retry.
        zh: s1 开始跟随 s2，x = 4 被 s2 的日志替换。客户端得知需要重试。
  - title: { en: A candidate meets a leader, zh: 候选人遇到领导者 }
    scenarios: S13
    nodes: 3
    steps:
      - do: [fire s1, fire s2]
        until: s1 sends heartbeat to s2
        expect: [s1 is leader, s2 is candidate, s2 is in term 1]
        en: s1 and s2 both campaign for term 1. s1 wins the vote of s3, and sends heartbeats.
        zh: s1 和 s2 都参加任期 1 的选举。s1 赢得了 s3 的选票，并发出心跳。
      - until: s2 follows s1
        en: The heartbeat has the candidate's own term, so the election is decided. s2 follows s1.
        zh: 心跳的任期与候选人的相同，说明选举已有结果。s2 转而跟随 s1。
      - do: [cut s2 s3, fire s2, drop s2 to s1]
        until: s1 sends heartbeat to s2
        expect: [s2 is candidate, s2 is in term 2, s1 is leader]
        en: >-
          We cut s2 off from s3 and force it to campaign for term 2. Its request to s1 is lost, and
          s1 sends its next heartbeat.
        zh: 我们切断 s2 到 s3 的链路，并强制 s2 参加任期 2 的选举。它发给 s1 的请求丢失了，s1 照常发出心跳。
      - until: s1 is follower
        expect: [s2 is candidate, s1 is in term 2]
        en: s2 does not follow a leader of a lower term. It responds with term 2, and s1 steps down.
        zh: s2 不会跟随任期较低的领导者。它用任期 2 回复，s1 因此退位。
