// Sorts the published packages into the home page's four groups. Names omit the `@quorate/` scope.

export const layers = [
  {
    en: ["Raft and its adapters", "Everything you need to replicate a state machine."],
    "zh-cn": ["Raft 及其适配器", "复制状态机所需的全部组件。"],
    names:
      "raft core contracts storage-file storage-sqlite transport-tcp transport-nats connection " +
      "codec-msgpack codec-json archive-s3 archive-directory memory conformance",
  },
  {
    en: ["The service and its libraries", "Counters, tables, locks, jobs and an HTTP API."],
    "zh-cn": ["服务及其库", "计数器、表、锁、定时任务和 HTTP API。"],
    names: "quorate state node locks client server dashboard cli counter",
  },
  {
    en: ["SQLite", "A replicated database built on the two groups above."],
    "zh-cn": ["SQLite", "基于以上两组构建的多副本数据库。"],
    names: "sqlite better-sqlite3",
  },
  {
    en: ["Tools", "Project templates and tools for fault testing."],
    "zh-cn": ["工具", "项目模板和故障测试工具。"],
    names: "simulator linearizability create-quorate demo",
  },
].map((layer) => ({ ...layer, names: layer.names.split(" ") }));

export function withoutScope(name: string): string {
  return name.replace("@quorate/", "");
}
