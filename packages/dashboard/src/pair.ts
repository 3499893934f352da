// The page's words for a pair: two voters, of which a witness lets one continue alone.

import { translated } from "./language.ts";
import type { LeaderView, NodeStatus, PairTrouble } from "./picture.ts";

const texts = translated<Record<PairTrouble, string>>(
  {
    onOneDisk: "Acknowledged writes are on one disk until the second node is back.",
    witnessUnusable: "The witness is unusable: if one node fails, writes may wait.",
    waitsForPartner: "Start or reconnect the other node: it may have run alone, with newer writes.",
    waitsForEither: "Writes need the other node, or the witness.",
  },
  {
    onOneDisk: "在第二个节点恢复之前，已确认的写入只在一块磁盘上。",
    witnessUnusable: "见证者不可用：只要有一个节点故障，写入就可能等待。",
    waitsForPartner: "请启动或重新连接另一个节点：它可能单独运行过，存有更新的写入。",
    waitsForEither: "写入需要另一个节点，或者见证者。",
  },
);

export function describePairTrouble(trouble: PairTrouble): string {
  return texts()[trouble];
}

/** Returns undefined for a whole pair, and for any other cluster. */
export function pairTroubleOf(status: NodeStatus, view?: LeaderView): PairTrouble | undefined {
  if (status.leaderId === undefined) return troubleWithoutLeader(status);
  const conditions = [...status.conditions, ...(view?.conditions ?? [])];
  const codes = new Set(conditions.map(({ code }) => code));
  if (codes.has("QUORATE_ON_ONE_DISK")) return "onOneDisk";
  return codes.has("QUORATE_WITNESS_UNUSABLE") ? "witnessUnusable" : undefined;
}

function troubleWithoutLeader(status: NodeStatus): PairTrouble | undefined {
  const { witness, clusterId, members, conditions } = status;
  const voters = members.filter(({ voter }) => voter);
  const others = voters.filter(({ id }) => id !== status.id);
  if (witness === undefined || clusterId === null || others.length !== 1) return undefined;
  const hasVote = voters.length === 2;
  const hasPartnerRun = conditions.some(({ reason }) => reason === "partnerRanAlone");
  return hasVote && !hasPartnerRun ? "waitsForEither" : "waitsForPartner";
}
