// Labels for node roles and problems, shared by several views.

import { translated } from "./language.ts";
import type { Role, Trouble } from "./picture.ts";

export const wordFor: () => Readonly<Record<Role | Trouble | "learner", string>> = translated(
  {
    leader: "leader",
    candidate: "candidate",
    follower: "follower",
    learner: "learner",
    away: "unreachable",
    unknown: "unknown",
    unreachable: "unreachable",
    "catching up": "catching up",
    "being rebuilt": "being rebuilt",
    "in another cluster": "in another cluster",
    down: "down",
    paused: "paused",
    "cut off": "cut off",
    "not responding": "not responding",
  },
  {
    leader: "领导者",
    candidate: "候选人",
    follower: "跟随者",
    learner: "学习者",
    away: "无法连接",
    unknown: "状态未知",
    unreachable: "无法连接",
    "catching up": "正在追赶日志",
    "being rebuilt": "正在重建",
    "in another cluster": "属于另一个集群",
    down: "已停止",
    paused: "已暂停",
    "cut off": "已被隔离",
    "not responding": "无响应",
  },
);
