// Turns a `Picture` into input for the `Ring` view: the labels next to each node and the link
// between each pair of nodes.

import type { Member, Picture } from "../picture.ts";
import type { RingLink, RingNode } from "../views/ring.tsx";
import { formatCount, formatDuration, formatNumber } from "../format.ts";
import { leaderOf } from "../headline.ts";
import { translated } from "../language.ts";
import { wordFor } from "../words.ts";

const texts = translated(
  {
    term: (term: number) => `term ${term}`,
    olderLeader: "old leader",
    asks: "requesting votes",
    noReport: "no status",
    lacks: (count: number) => `${formatCount(count, "entry", "entries")} behind`,
    upToDate: "log up to date",
    contact: (time: string) => `contact ${time} ago`,
    noResponse: "no response",
    request: "vote for me?",
    replicates: "replicating",
    ping: (ms: string) => `ping ${ms} ms`,
  },
  {
    term: (term) => `任期 ${term}`,
    olderLeader: "原领导者",
    asks: "正在请求投票",
    noReport: "没有状态",
    lacks: (count) => `落后 ${formatNumber(count)} 个条目`,
    upToDate: "日志已是最新",
    contact: (time) => `${time} 前有联系`,
    noResponse: "无响应",
    request: "请投我一票",
    replicates: "复制日志",
    ping: (ms) => `往返 ${ms} ms`,
  },
);

export function nodesOf(picture: Picture): readonly RingNode[] {
  const { members } = picture;
  return members.map((member) => {
    const notes = notesOf(member);
    // A partitioned leader takes a moment to step down, but it can no longer commit, so don't draw
    // it as the leader.
    if (member.role === "leader" && member !== leaderOf(picture)) {
      return { id: member.id, role: "unknown", title: texts().olderLeader, notes };
    }
    return {
      id: member.id,
      role: member.role,
      title: titleOf(member),
      // Larger clusters only have room for one note per node.
      notes: members.length > 4 ? notes.slice(0, 1) : notes,
      timer: remainingShareOf(member),
    };
  });
}

export function linksOf(picture: Picture): readonly RingLink[] {
  const { members } = picture;
  return members.flatMap((first, position) =>
    members.slice(position + 1).map((second) => {
      const link = linkOf([first, second], picture);
      // Drop the link labels in larger clusters, where they would overlap.
      const label = members.length > 5 ? undefined : link.label;
      return { ...link, id: `${first.id}–${second.id}`, label };
    }),
  );
}

function titleOf({ trouble, isLearner, role }: Member): string {
  return wordFor()[trouble ?? (isLearner ? "learner" : role)];
}

function notesOf(member: Member): readonly string[] {
  switch (member.role) {
    case "leader":
      return [texts().term(member.term)];
    case "candidate":
      return [texts().asks];
    case "follower":
      return [...logNote(member), ...contactNote(member)];
    case "away":
      return member.missingEntries ? logNote(member) : [];
    case "unknown":
      return [texts().noReport];
  }
}

function logNote(member: Member): readonly string[] {
  const count = member.missingEntries;
  if (count === undefined) return [];
  return [count > 0 ? texts().lacks(count) : texts().upToDate];
}

function contactNote({ timer, follows }: Member): readonly string[] {
  // If there's no leader, the timer may be counting from node startup rather than from the last
  // contact.
  if (timer === undefined || follows === undefined) return [];
  return [texts().contact(formatDuration(timer.elapsedMs))];
}

/**
 * Returns the fraction of the election timeout that's left, or undefined unless the member is a
 * voting follower.
 */
function remainingShareOf({ timer, role, isLearner }: Member): number | undefined {
  if (timer === undefined || role !== "follower" || isLearner) return undefined;
  return Math.max(0, 1 - timer.elapsedMs / timer.timeoutMs);
}

function linkOf(
  [first, second]: readonly [Member, Member],
  { links, members, viewer }: Picture,
): RingLink {
  // Arrows point away from a leader or, failing that, a candidate. All other roles rank -1.
  const rank = ({ role }: Member): number => ["candidate", "leader"].indexOf(role);
  const [sender, receiver] = rank(second) > rank(first) ? [second, first] : [first, second];
  const ends = { from: sender.id, to: receiver.id };
  const isEnd = (id: string): boolean => id === first.id || id === second.id;
  const faults = links.filter(({ from, to }) => isEnd(from) && isEnd(to));
  const fault = faults.find(({ isCut }) => isCut) ?? faults[0];
  // With more than three nodes, only faulty links are labelled.
  const labelOr = (text: string) => fault?.label ?? (members.length > 3 ? undefined : text);

  if (fault?.isCut) return { ...ends, kind: "cut", label: fault.label };
  if (viewer === undefined && rank(sender) >= 0 && receiver.role === "away") {
    return { ...ends, kind: "cut", label: labelOr(texts().noResponse) };
  }
  if (sender.role === "candidate") {
    return { ...ends, kind: "votes", label: labelOr(texts().request) };
  }
  if (sender.role !== "leader" || receiver.follows !== sender.id) {
    return { ...ends, kind: "idle", label: fault?.label };
  }
  const { roundTripMs } = receiver;
  const label =
    roundTripMs === undefined ? texts().replicates : texts().ping(roundTripMs.toFixed(1));
  return { ...ends, kind: "messages", label: labelOr(label) };
}
