title: { en: An old leader returns, zh: 旧领导者归来 }
question:
  en: A partitioned leader may not know that it has been replaced. Does that cause split brain?
  zh: 被网络分区隔离的领导者，可能不知道自己已被取代。这会造成脑裂吗？
rule:
  en: >-
    A node rejects any request from an older term and replies with its own term, which makes the old
    leader step down.
  zh: 节点拒绝所有来自旧任期的请求，并在回复中带上自己的任期，旧领导者因此退位。
exercise:
  en: >-
    While two nodes both think they're the leader, send a write to each. Which write gets a
    response?
  zh: 趁两个节点都自认是领导者，分别向它们写入。哪一次写入会得到应答？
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
          s1 is partitioned, and s2 wins term 2. Both now think they're the leader, but in different
          terms. This isn't split brain, because only s2 can reach a majority and commit.
        zh: s1 被隔离，s2 赢得任期 2。两者都自认是领导者，但任期不同。只有 s2 能联系到多数派并提交写入，所以这不是脑裂。
      - do: [mend s1 s3, x = 4 at s1]
        until: s1 sends append to s3
        expect: s1 is leader
        en: >-
          The link to s3 comes back. s1, which is still in term 1, accepts a write and sends it to
          s3.
        zh: 到 s3 的链路恢复了。仍处于任期 1 的 s1 接收了一次写入，并发给 s3。
      - until: s3 sends rejection to s1
        expect: s3 stores empty; empty
        picture: two-leaders
        en: s3 has moved on to term 2, so it rejects the entry and replies with its own term.
        zh: s3 已进入任期 2，所以拒绝这个条目，并在回复中带上自己的任期。
      - until: s1 is follower
        expect: [s1 is in term 2, call 1 is waiting]
        en: >-
          s1 sees the higher term and steps down. It can't tell the client that the write succeeded.
        zh: s1 看到更高的任期，随即退位。它不能向客户端报告写入成功。
      - do: mend s1 s2
        until: call 1 is lost
        expect: s1 follows s2
        en: s1 now follows s2, whose entry overwrites x = 4. The client is told to try again.
        zh: s1 开始跟随 s2，x = 4 被 s2 的条目覆盖。客户端得知需要重试。
  - title: { en: A candidate meets a leader, zh: 候选人遇到领导者 }
    scenarios: S13
    nodes: 3
    steps:
      - do: [fire s1, fire s2]
        until: s1 sends heartbeat to s2
        expect: [s1 is leader, s2 is candidate, s2 is in term 1]
        en: >-
          s1 and s2 are both candidates in term 1. s1 wins with s3's vote and starts sending
          heartbeats.
        zh: s1 和 s2 都是任期 1 的候选人。s1 凭 s3 的一票当选，开始发送心跳。
      - until: s2 follows s1
        en: A heartbeat from its own term tells s2 that it has lost the election, so it follows s1.
        zh: 收到同一任期的心跳，s2 就知道自己已经落选，于是转而跟随 s1。
      - do: [cut s2 s3, fire s2, drop s2 to s1]
        until: s1 sends heartbeat to s2
        expect: [s2 is candidate, s2 is in term 2, s1 is leader]
        en: >-
          Now we cut the link between s2 and s3, and force s2 to run in term 2. Its request to s1 is
          lost, so s1 sends its next heartbeat as usual.
        zh: 现在我们切断 s2 和 s3 之间的链路，并强制 s2 参加任期 2 的选举。它发给 s1 的请求丢失了，所以 s1 照常发送心跳。
      - until: s1 is follower
        expect: [s2 is candidate, s1 is in term 2]
        en: >-
          This time the heartbeat is from an older term, so s2 won't follow. It replies with term 2,
          and s1 steps down.
        zh: 这次的心跳来自旧任期，所以 s2 不会跟随。它用任期 2 回复，s1 因此退位。
