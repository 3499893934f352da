// The published packages in layers, from the top down. The names lack the scope `@quorate/`.

export const layers = [
  {
    en: ["Start", "One import for most applications, or a service without code."],
    "zh-cn": ["起步", "多数应用只需导入一个包，也可以直接运行现成的服务。"],
    names: "quorate create-quorate counter demo",
  },
  {
    en: ["Serve", "HTTP, a typed client, a command line and the cluster page."],
    "zh-cn": ["服务", "HTTP 接口、带类型的客户端、命令行和集群页面。"],
    names: "server client cli dashboard",
  },
  {
    en: ["Replicate", "Your tables, locks, jobs and SQL, on a node that runs them."],
    "zh-cn": ["复制", "你的表、锁、定时任务和 SQL，以及运行它们的节点。"],
    names: "state locks sqlite better-sqlite3 node",
  },
  {
    en: ["Agree", "Raft itself. The core has no IO, clock or dependencies."],
    "zh-cn": ["共识", "Raft 本身。核心没有 IO、时钟和依赖。"],
    names: "raft core contracts",
  },
  {
    en: ["Adapt", "Replace the storage, transport, codec or archive."],
    "zh-cn": ["适配", "存储、传输、编解码器和归档都可以替换。"],
    names:
      "storage-file storage-sqlite transport-tcp transport-nats connection " +
      "codec-msgpack codec-json archive-s3 archive-directory",
  },
  {
    en: ["Test", "Check your code with the tools that check ours."],
    "zh-cn": ["测试", "用检验 Quorate 的工具来检验你的代码。"],
    names: "memory simulator conformance linearizability",
  },
].map((layer) => ({ ...layer, names: layer.names.split(" ") }));

export function withoutScope(name: string): string {
  return name.replace("@quorate/", "");
}
