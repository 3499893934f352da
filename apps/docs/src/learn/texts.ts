// The words around the chapters.

const en = {
  title: "Learn Raft",
  overview: "Overview",
  introduction: [
    "Raft keeps the same list of commands, the log, on several nodes. Each node applies these " +
      "commands in order, so all reach the same state.",
    "The cluster works while a majority of its nodes can communicate: two of three, or three of " +
      "five. It tolerates crashes and lost or late messages, but not nodes that send false messages.",
  ],
  howTo:
    "Each chapter asks one question, and answers it on a cluster that runs the published core in " +
    "your browser. You can take over at any moment.",
  rule: "The rule",
  source: "In the source",
  exercise: "Try it",
  transcript: "The story as text",
  further:
    "The comments in the core cite Diego Ongaro's thesis by section. The thesis and the paper " +
    "on Raft are at",
};

const zh: typeof en = {
  title: "学习 Raft",
  overview: "概览",
  introduction: [
    "Raft 让多个节点保存同一份命令列表，即日志。每个节点按顺序应用这些命令，因此得到相同的状态。",
    "只要多数派之间能够通信，集群就能工作：三个节点中的两个，或五个中的三个。" +
      "它能容忍宕机和消息的丢失、延迟，但不能容忍节点发送虚假消息。",
  ],
  howTo:
    "每一章提出一个问题，并用一个集群来回答。这个集群就在你的浏览器里运行着发布的核心库，你可以随时接手操作。",
  rule: "规则",
  source: "对应的源码",
  exercise: "动手试试",
  transcript: "文字版",
  further: "核心库的注释按章节引用 Diego Ongaro 的博士论文。该论文和 Raft 论文都可以在这里找到：",
};

export const learnTexts = { en, "zh-cn": zh };
