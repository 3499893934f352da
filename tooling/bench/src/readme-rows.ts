// Lists the rows of the README's benchmark table, in both of its languages.

export type Language = "english" | "chinese";
type Labels = readonly [workload: string, comparedWith: string];

export interface ReadmeRow extends Readonly<Record<Language, Labels>> {
  /** The row's title in `rows.ts`. */
  readonly title: string;
}

export const readmeRows: readonly ReadmeRow[] = [
  {
    title: "Proposals, 256 in flight",
    english: ["Small Raft proposals, 256 in flight", "hashicorp/raft with BoltDB"],
    chinese: ["小型 Raft 提议，256 个并发", "使用 BoltDB 的 hashicorp/raft"],
  },
  {
    title: "Proposals vs. an ideal log, 256 in flight",
    english: [
      "Small Raft proposals, 256 in flight",
      "hashicorp/raft with an ideal log (one fsync)",
    ],
    chinese: ["小型 Raft 提议，256 个并发", "使用理想日志（一次 fsync）的 hashicorp/raft"],
  },
  {
    title: "Linearizable queries, 1 in flight",
    english: ["Linearizable reads, one at a time", "hashicorp/raft"],
    chinese: ["线性一致读，逐个执行", "hashicorp/raft"],
  },
  {
    title: "Durable writes, 256 in flight on 4 connections",
    english: ["Key-value writes (binary client), 256 in flight", "etcd 3.5"],
    chinese: ["键值写入（二进制客户端），256 个并发", "etcd 3.5"],
  },
  {
    title: "Writes vs. Redis, 4 connections",
    english: [
      "Key-value writes (binary client), 256 in flight",
      "Redis, which doesn't use consensus",
    ],
    chinese: ["键值写入（二进制客户端），256 个并发", "Redis（不使用共识算法）"],
  },
];
