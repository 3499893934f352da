// The home page's headline and summary. The title and description also appear in search results.

export const pitch = {
  en: {
    title: "Raft for TypeScript",
    headline: ["Lose a server.", "Keep your data."],
    description:
      "Quorate replicates your state machine across Node.js processes on three servers. " +
      "If one fails, the other two keep running without losing an acknowledged write.",
  },
  "zh-cn": {
    title: "TypeScript 版 Raft",
    headline: ["宕机一台，", "数据不丢。"],
    description:
      "Quorate 在三台服务器的 Node.js 进程之间复制你的状态机。" +
      "任何一台宕机，另外两台都能继续服务，已确认的写入一条不丢。",
  },
} as const;
