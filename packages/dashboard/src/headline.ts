// Turns a `Picture` into the dashboard's headline, which says who the leader is and whether the
// cluster is accepting writes.

import { formatCount, formatList, formatSentences } from "./format.ts";
import { translated } from "./language.ts";
import { describePairTrouble } from "./pair.ts";
import type { Member, Picture } from "./picture.ts";
import { wordFor } from "./words.ts";

export type Headline = {
  readonly title: string;
  /** The rest of the title, shown in a lighter colour. */
  readonly rest?: string;
  readonly detail: string;
  readonly tone: "good" | "warning" | "bad";
};

const more = (hasTrouble: boolean): string => (hasTrouble ? "more " : "");

const texts = translated(
  {
    proofFailed: "Check failed",
    proofHeld: "Check passed",
    proof: (nodes: number) =>
      `Every acknowledged write was applied exactly once on ${formatCount(nodes, "node")}.`,
    proving: "Verifying …",
    provingDetail: "Reading every write back from each node.",
    leads: (id: string) => `${id} is the leader`,
    inTerm: (term: number) => `in term ${term}`,
    noLeader: "No leader",
    hasNoLeader: (id: string) => `${id} has no leader`,
    noMajority: (id: string) => `${id} has no majority`,
    electing: "Electing a leader",
    empty: (id: string) => `${id} has no data`,
    joining: (id: string) => `${id} isn't a member yet`,
    removed: (id: string) => `${id} was removed`,
    emptyDetail: "It will join an existing cluster or bootstrap a new one.",
    outsideDetail: "Open a member's dashboard to see the cluster.",
    suspended: "It's suspended because it found another cluster or a copy of itself.",
    checkVolumes: "Check the volumes: either side may have the wrong data.",
    needs: (needed: number, voters: number) =>
      `Writes need ${needed} of ${voters} nodes to be connected.`,
    waitForElection: "Writes will block until there's a leader.",
    waitAtViewer: (id: string) => `Writes to ${id} will block until there's a leader.`,
    networkFaults: "The network has faults.",
    trouble: (ids: readonly string[], trouble: string) =>
      `${formatList(ids)} ${ids.length > 1 ? "are" : "is"} ${trouble}.`,
    rejects: (id: string, cause: string) => `${id} is rejecting writes: ${cause}.`,
    toleratesNone: (hasTrouble: boolean) =>
      `Writes will block if one ${more(hasTrouble)}node fails.`,
    // The leader can't see the links between its followers, which the next election would need.
    tolerates: (count: number, hasTrouble: boolean) =>
      `Writes will continue if ${count} ` +
      `${more(hasTrouble)}${count > 1 ? "nodes fail" : "node fails"} and the rest are connected.`,
    noReport: (id: string) => `${id} is a follower and has no status for the other nodes.`,
  },
  {
    proofFailed: "验证失败",
    proofHeld: "验证通过",
    proof: (nodes) => `每个已确认的写入都在 ${nodes} 个节点上恰好生效一次。`,
    proving: "正在验证……",
    provingDetail: "正在从每个节点读回所有写入。",
    leads: (id) => `${id} 是领导者`,
    inTerm: (term) => `任期 ${term}`,
    noLeader: "没有领导者",
    hasNoLeader: (id) => `${id} 没有领导者`,
    noMajority: (id) => `${id} 失去了多数派`,
    electing: "正在选举领导者",
    empty: (id) => `${id} 没有数据`,
    joining: (id) => `${id} 还不是成员`,
    removed: (id) => `${id} 已被移除`,
    emptyDetail: "它将加入已有集群，或者组建新集群。",
    outsideDetail: "请打开某个成员的页面来查看集群。",
    suspended: "它发现了另一个集群或自己的副本，因此已暂停服务。",
    checkVolumes: "请检查存储卷：任何一方都可能用错了数据。",
    needs: (needed, voters) => `写入需要 ${voters} 个节点中有 ${needed} 个互相连通。`,
    waitForElection: "写入将等待，直到有领导者。",
    waitAtViewer: (id) => `发往 ${id} 的写入将等待，直到有领导者。`,
    networkFaults: "网络存在故障。",
    trouble: (ids, trouble) => `${formatList(ids)} ${trouble}。`,
    rejects: (id, cause) => `${id} 拒绝写入：${cause}。`,
    toleratesNone: (hasTrouble) => `只要${hasTrouble ? "再" : ""}有一个节点故障，写入就会等待。`,
    tolerates: (count, hasTrouble) =>
      `即使${hasTrouble ? "再" : ""}有 ${count} 个节点故障，只要其余节点互通，写入仍可继续。`,
    noReport: (id) => `${id} 是跟随者，没有其他节点的状态。`,
  },
);

/**
 * Returns the leader with the highest term. More than one node can claim to be leader, because a
 * partitioned leader takes a moment to step down.
 */
export function leaderOf({ members }: Picture): Member | undefined {
  return members.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term)[0];
}

/** Returns the number of voters and the number of votes needed to win an election. */
export function quorumOf({ members }: Picture): { needed: number; voters: number } {
  const voters = members.filter(({ isLearner }) => !isLearner).length;
  return { needed: Math.floor(voters / 2) + 1, voters };
}

/**
 * Returns the most important fact about the cluster, such as who the leader is or why writes are
 * blocked.
 */
export function headlineOf(picture: Picture): Headline {
  const { tolerates, conditions, rejection, viewer = "", outsider } = picture;
  const proof = proofHeadlineOf(picture);
  if (proof !== undefined) return proof;
  if (outsider !== undefined) {
    const advice = outsider === "empty" ? texts().emptyDetail : texts().outsideDetail;
    return { title: texts()[outsider](viewer), detail: advice, tone: "warning" };
  }
  const leader = leaderOf(picture);
  if (leader === undefined || (tolerates ?? 0) < 0) return outageHeadlineOf(picture, leader);
  const troubles = troublesOf(picture);
  const title = { title: texts().leads(leader.id), rest: texts().inTerm(leader.term) };
  if (rejection !== undefined) {
    const detail = formatSentences([...troubles, texts().rejects(leader.id, rejection)]);
    return { ...title, detail, tone: "bad" };
  }
  const tone = troubles.length + conditions.length > 0 || !tolerates ? "warning" : "good";
  const detail = formatSentences([...troubles, describeTolerance(picture, troubles.length > 0)]);
  return { ...title, detail, tone };
}

/** Returns one sentence per kind of problem, such as "n1 and n2 are down." */
export function troublesOf({ members, links }: Picture): readonly string[] {
  const groups = [...Map.groupBy(members, ({ trouble }) => trouble)];
  const sentences = groups.flatMap(([trouble, group]) => {
    const ids = group.map(({ id }) => id);
    return trouble === undefined ? [] : [texts().trouble(ids, wordFor()[trouble])];
  });
  return sentences.length === 0 && links.length > 0 ? [texts().networkFaults] : sentences;
}

/** If this node is suspended from elections, returns the reason and how to fix it. */
export function suspensionOf({ conditions }: Picture): string | undefined {
  const codes = new Set(["QUORATE_CLUSTER_MISMATCH", "QUORATE_DUPLICATE_ID"]);
  return conditions.find(({ code = "", rejectsWrites }) => rejectsWrites && codes.has(code))
    ?.detail;
}

function proofHeadlineOf({ demo, members }: Picture): Headline | undefined {
  if (demo?.verdict?.holds === false) {
    return { title: texts().proofFailed, detail: demo.verdict.problems.join("; "), tone: "bad" };
  }
  if (demo?.verdict !== undefined) {
    return { title: texts().proofHeld, detail: texts().proof(members.length), tone: "good" };
  }
  if (demo?.actions.length !== 0) return undefined;
  return { title: texts().proving, detail: texts().provingDetail, tone: "good" };
}

function outageHeadlineOf(picture: Picture, leader: Member | undefined): Headline {
  const { members, tolerates = 0, viewer, pairTrouble } = picture;
  const detailWith = (last: string): string => formatSentences([...troublesOf(picture), last]);
  // Only say that this node has no leader, since the others may have one that it can't reach.
  const noLeader = viewer === undefined ? texts().noLeader : texts().hasNoLeader(viewer);
  if (suspensionOf(picture) !== undefined) {
    return { title: noLeader, detail: texts().suspended, tone: "bad" };
  }
  if (members.some(({ trouble }) => trouble === "in another cluster")) {
    return { title: noLeader, detail: detailWith(texts().checkVolumes), tone: "bad" };
  }
  if (pairTrouble !== undefined) {
    return { title: noLeader, detail: detailWith(describePairTrouble(pairTrouble)), tone: "bad" };
  }
  if (tolerates < 0) {
    const { needed, voters } = quorumOf(picture);
    const title = leader === undefined ? noLeader : texts().noMajority(leader.id);
    return { title, detail: detailWith(texts().needs(needed, voters)), tone: "bad" };
  }
  if (viewer !== undefined) {
    return { title: noLeader, detail: detailWith(texts().waitAtViewer(viewer)), tone: "warning" };
  }
  const title = members.some(({ role }) => role === "candidate") ? texts().electing : noLeader;
  return { title, detail: detailWith(texts().waitForElection), tone: "warning" };
}

/** Returns a sentence saying how many more node failures the cluster can tolerate. */
function describeTolerance(picture: Picture, hasTrouble: boolean): string {
  const { tolerates, viewer = "", pairTrouble } = picture;
  if (pairTrouble !== undefined) return describePairTrouble(pairTrouble);
  if (tolerates === undefined) return texts().noReport(viewer);
  if (tolerates === 0) return texts().toleratesNone(hasTrouble);
  return texts().tolerates(tolerates, hasTrouble);
}
