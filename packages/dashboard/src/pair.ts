// Status messages for two-node clusters, where a witness lets one of the two voters continue alone.

import { translated } from "./language.ts";
import type { NodeStatus, PairTrouble } from "./picture.ts";

const texts = translated<Record<PairTrouble, string>>(
  {
    onOneDisk: "Acknowledged writes are on only one disk.",
    witnessUnusable: "The witness is unusable, so writes may block if one node fails.",
    waitsForPartner: "Writes need the other node because it may have run alone.",
    waitsForEither: "Writes need the other node or the witness.",
  },
  {
    onOneDisk: "已确认的写入只在一块磁盘上。",
    witnessUnusable: "见证者不可用：只要有一个节点故障，写入就可能等待。",
    waitsForPartner: "写入需要另一个节点：它可能单独运行过。",
    waitsForEither: "写入需要另一个节点，或者见证者。",
  },
);

export function describePairTrouble(trouble: PairTrouble): string {
  return texts()[trouble];
}

/** Returns what's wrong with a two-node cluster, or undefined if it's healthy or isn't a pair. */
export function pairTroubleOf({
  conditions,
}: Pick<NodeStatus, "conditions">): PairTrouble | undefined {
  const has = (name: string) =>
    conditions.some(({ code, reason }) => code === name || reason === name);
  if (has("partnerRanAlone") || has("archiveAhead")) return "waitsForPartner";
  if (has("witnessUnusable") || has("witnessPending")) return "waitsForEither";
  if (has("QUORATE_ON_ONE_DISK")) return "onOneDisk";
  return has("QUORATE_WITNESS_UNUSABLE") ? "witnessUnusable" : undefined;
}
