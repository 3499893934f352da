title: { en: The commit index, zh: 提交索引 }
question:
  en: How does a follower find out that an entry is committed? And is a majority always enough?
  zh: 跟随者怎样得知一个条目已经提交？到达多数派就一定够了吗？
rule:
  en: >-
    Once a majority has stored an entry from the leader's own term, the leader commits that entry
    and everything before it. Followers learn the commit index from AppendEntries messages,
    including heartbeats.
  zh: 领导者本任期的条目被多数派保存后，领导者就提交它以及之前的所有条目。跟随者通过 AppendEntries（包括心跳）得知提交索引。
exercise:
  en: In the first scene, drop the heartbeat that carries commit index 2. When does s2 apply x = 4?
  zh: 在第一个场景中，丢弃带有提交索引 2 的心跳。s2 什么时候才应用 x = 4？
source: { path: packages/core/src/rules/commit.ts, name: advanceCommit }
scenes:
  - title: { en: Telling the followers, zh: 通知跟随者 }
    scenarios: S17
    nodes: 3
    leader: s1
    steps:
      - do: [cut s1 s3, x = 4 at s1]
        until: s1 has committed 2
        expect: [s2 stores empty; x = 4, s2 has committed 1]
        en: >-
          With its link to s3 down, s1 commits x = 4. Its commit index, which marks the last
          committed entry, is now 2. s2 has the entry too, but doesn't know that it's committed.
        zh: 到 s3 的链路断了，s1 仍提交了 x = 4。它的提交索引，即最后一个已提交条目的位置，现在是 2。s2 也有这个条目，但还不知道它已提交。
      - wait: 7
        until: s1 sends heartbeat to s2
        introduces: [leaderCommit]
        picture: leader-commit
        en: >-
          There are no more writes to send, so the next heartbeat delivers the commit index in its
          leaderCommit field.
        zh: 之后没有新的写入，于是由下一次心跳通过 leaderCommit 字段捎上提交索引。
      - until: s2 has x = 4
        expect: s2 has committed 2
        en: s2 advances its commit index to 2 and applies x = 4.
        zh: s2 把提交索引推进到 2，并应用 x = 4。
      - do: mend s1 s3
        until: s1 sends heartbeat to s3
        expect: s3 has committed 1
        en: >-
          The link is back, but s3's heartbeat only says leaderCommit 1. A follower mustn't commit
          past the point where its log is known to match the leader's.
        zh: 链路恢复了，但发给 s3 的心跳中 leaderCommit 只有 1。跟随者只能提交到已确认与领导者匹配的位置。
      - until: s3 has x = 4
        en: s3 receives the missing entry, along with the new commit index.
        zh: s3 收到了缺失的条目，以及新的提交索引。
  - title: { en: When a majority isn't enough, zh: 多数派还不够 }
    scenarios: S24
    nodes: 5
    leader: s1
    oneEntryPerAppend: true
    steps:
      - do: [x = 4 at s1, drop s1 to s3, drop s1 to s4, drop s1 to s5]
        until: s2 stores empty; x = 4
        en: In term 1, the write x = 4 only reaches s1 and s2.
        zh: 在任期 1，写入 x = 4 只到达了 s1 和 s2。
      - do: [stop s1, fire s5]
        until: s5 is leader
        expect: s5 stores empty; empty
        en: >-
          s1 crashes. s5 wins term 2 with votes from s3, s4 and itself, and appends an empty entry
          at index 2.
        zh: s1 宕机。s5 凭 s3、s4 和自己的选票赢得任期 2，并在索引 2 追加了一个空条目。
      - do: [drop s5 to s2, drop s5 to s3, drop s5 to s4, stop s5, start s1, fire s1, fire s1]
        until: s1 is leader
        expect: s1 is in term 3
        en: >-
          s5 crashes before it can replicate that entry. s1 restarts, fails to win term 2, and then
          wins term 3.
        zh: s5 还没来得及复制这个条目就宕机了。s1 重启，在任期 2 落选，随后赢得任期 3。
      - do: cut s1 s4
        wait: 60
        expect: [s3 stores empty; x = 4, s1 has x = 0]
        picture: old-entry
        en: >-
          s1 can't reach s4, but it copies x = 4 to s3. Three of the five nodes now have the entry,
          yet s1 won't commit it, because it's from an earlier term.
        zh: s1 联系不上 s4，但把 x = 4 复制给了 s3。五个节点中已有三个保存了它，s1 却不提交，因为它属于较早的任期。
      - do: [drop s1 to s3, stop s1, mend s1 s4, start s5, fire s5, fire s5]
        until: [s2 stores empty; empty; empty, s3 stores empty; empty; empty]
        expect: s5 is leader
        en: >-
          Here's why. s1 crashes, and s5 wins again because its log ends in a later term. It
          overwrites x = 4, which is only safe because no client was told that the write succeeded.
        zh: 原因在这里：s1 宕机后，s5 的日志止于更高的任期，于是再次当选并覆盖了 x = 4。正因为没有向客户端报告过成功，这才是安全的。
  - title: { en: Committing older entries, zh: 提交旧任期的条目 }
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
          s1 crashed before it could commit x = 4. The new leader, s2, can't commit that old entry
          by counting copies, so it sends an empty entry from its own term.
        zh: s1 没来得及提交 x = 4 就宕机了。新领导者 s2 不能靠清点副本来提交这个旧条目，于是发出一个本任期的空条目。
      - until: s2 has committed 3
        expect: s2 has x = 4
        en: >-
          Once a majority has the empty entry, no node can win an election without it. s2 can now
          safely commit it, which commits x = 4 as well.
        zh: 多数派保存了空条目之后，缺少它的节点就再也无法当选。s2 可以放心地提交它，x = 4 也随之提交。
