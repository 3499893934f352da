// The first words of the home page, which search engines show too.

export const pitch = {
  en: {
    title: "Raft for TypeScript",
    headline: ["Lose a machine.", "Keep your data."],
    description:
      "Replicate your own state machine inside your Node processes, on three machines. " +
      "If one dies, the others continue with every acknowledged write.",
  },
  "zh-cn": {
    title: "TypeScript 版 Raft",
    headline: ["宕机一台，", "数据不丢。"],
    description:
      "在三台机器上，由你的 Node 进程复制你自己的状态机。" +
      "任何一台宕机，其余的继续服务，已确认的写入一条不少。",
  },
} as const;
