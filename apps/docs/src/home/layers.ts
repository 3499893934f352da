// The published packages in the four parts of the map. The names lack the scope `@quorate/`.

export const layers = [
  {
    en: ["Raft and its adapters", "A complete library for your own state machine."],
    "zh-cn": ["Raft 及其适配器", "一个完整的库，用来复制你自己的状态机。"],
    names:
      "raft core contracts storage-file storage-sqlite transport-tcp transport-nats connection " +
      "codec-msgpack codec-json archive-s3 archive-directory memory conformance",
  },
  {
    en: ["The service and its libraries", "Counters, tables, locks and jobs, also over HTTP."],
    "zh-cn": ["服务及其库", "计数器、表、锁和定时任务，也可通过 HTTP 访问。"],
    names: "quorate state node locks client server dashboard cli counter",
  },
  {
    en: ["SQLite", "A replicated database, on top of the first two parts."],
    "zh-cn": ["SQLite", "建立在前两部分之上的多副本数据库。"],
    names: "sqlite better-sqlite3",
  },
  {
    en: ["Tools", "Start from a template, and test your code under faults."],
    "zh-cn": ["工具", "从模板起步，并在故障下测试你的代码。"],
    names: "simulator linearizability create-quorate demo",
  },
].map((layer) => ({ ...layer, names: layer.names.split(" ") }));

export function withoutScope(name: string): string {
  return name.replace("@quorate/", "");
}
