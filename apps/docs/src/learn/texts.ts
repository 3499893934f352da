// The Raft course's introduction and page labels, in both languages.

const en = {
  title: "Learn Raft",
  overview: "Overview",
  introduction: [
    "Raft is an algorithm that keeps several servers, called nodes, in agreement even when some " +
      "of them fail. It gives every node the same list of commands, called the log. Because the " +
      "nodes apply those commands in the same order, they all end up in the same state.",
    "A cluster keeps working as long as a majority of its nodes can talk to each other, such " +
      "as two out of three or three out of five. Raft can cope with crashes and with lost or " +
      "delayed messages, but it assumes that nodes never lie.",
  ],
  howTo:
    "Each chapter answers one question using a live cluster that runs Quorate's Raft core in " +
    "your browser. You can take control of the cluster at any time.",
  rule: "The rule",
  source: "See the code: ",
  exercise: "Try it yourself",
  transcript: "Transcript",
  further:
    "To go deeper, read the Raft paper and Diego Ongaro's thesis, which the comments in " +
    "Quorate's core cite by section. You can find both at",
};

const zh: typeof en = {
  title: "学习 Raft",
  overview: "概览",
  introduction: [
    "Raft 是一种共识算法，即使部分服务器（称为节点）发生故障，也能让各节点保持一致。" +
      "它让每个节点保存同一份命令列表，即日志。各节点按相同的顺序应用这些命令，因此最终状态相同。",
    "只要多数节点之间能够通信，集群就能继续工作，例如三个中的两个，或五个中的三个。" +
      "Raft 能应对宕机以及消息的丢失和延迟，但前提是节点不会发送虚假消息。",
  ],
  howTo:
    "每一章都用一个真实运行的集群来回答一个问题。集群就在你的浏览器里运行 Quorate 的 Raft 核心，你可以随时接手操作。",
  rule: "规则",
  source: "查看源码：",
  exercise: "动手试试",
  transcript: "文字版",
  further:
    "想深入了解，可以阅读 Raft 论文和 Diego Ongaro 的博士论文，Quorate 核心库的注释按章节引用了后者。两篇论文都可以在这里找到：",
};

export const learnTexts = { en, "zh-cn": zh };
