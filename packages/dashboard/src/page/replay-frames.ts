// Turns an election into frames for a slow-motion replay. Elections finish faster than the
// dashboard polls, so the frames are reconstructed from the winner's summary rather than from
// status samples.

import { type Phase, stepsOf } from "../explain.ts";
import { translated } from "../language.ts";
import type { Election, Role } from "../picture.ts";
import type { RingLink, RingNode } from "../views/ring.tsx";
import { wordFor } from "../words.ts";

export type Frame = {
  /** The index of the corresponding step in the election's explanation. */
  readonly step: number;
  readonly caption: string;
  readonly nodes: readonly RingNode[];
  readonly links: readonly RingLink[];
};

const texts = translated(
  {
    request: "vote for me?",
    vote: "yes",
    rejection: "no",
    term: (term: number) => `term ${term}`,
  },
  { request: "请投我一票", vote: "同意", rejection: "拒绝", term: (term) => `任期 ${term}` },
);

export function framesOf(election: Election): readonly Frame[] {
  const { leaderId, previousLeaderId = leaderId, asked } = election;
  const ids = [...new Set([leaderId, previousLeaderId, ...asked])];
  ids.sort((a, b) => a.localeCompare(b));
  const others = ids.filter((id) => id !== leaderId);
  return stepsOf(election).flatMap(({ text, phase }, step) => {
    if (phase === undefined) return [];
    const nodes = ids.map((id) => nodeOf(id, phase, election));
    const links = others.map((id) => linkOf(id, phase, election));
    return [{ step, caption: text, nodes, links }];
  });
}

function nodeOf(id: string, phase: Phase, election: Election): RingNode {
  const role = roleOf(id, phase, election);
  const term = phase === "before" ? election.previousTerm : election.term;
  const notes = role === "leader" && term !== undefined ? [texts().term(term)] : [];
  return { id, role, title: wordFor()[role], notes };
}

/**
 * Returns a node's role as the winner saw it. Nodes that the winner's summary doesn't cover are
 * `unknown`.
 */
function roleOf(id: string, phase: Phase, election: Election): Role {
  const { leaderId, previousLeaderId, reason, votes } = election;
  if (phase === "before" && id === previousLeaderId) return "leader";
  if (id === leaderId) return winnerRoles[phase];
  if (votes.includes(id) && (phase === "voting" || phase === "leading")) return "follower";
  const hasLeaderFailed = reason === "leaderSilent" || reason === "leaderDisconnected";
  return id === previousLeaderId && hasLeaderFailed ? "away" : "unknown";
}

const winnerRoles: Readonly<Record<Phase, Role>> = {
  before: "follower",
  leaderless: "follower",
  asking: "candidate",
  voting: "candidate",
  leading: "leader",
};

/** Returns the link to draw between the winner and another node. */
function linkOf(id: string, phase: Phase, election: Election): RingLink {
  const { leaderId, previousLeaderId, asked, votes, rejections } = election;
  const outward = { from: leaderId, to: id };
  const inward = { from: id, to: leaderId };
  const hasVoted = votes.includes(id);
  const labelled = (link: RingLink, label: string) =>
    asked.length > 4 ? link : { ...link, label };
  if (phase === "before" && id === previousLeaderId) return { ...inward, kind: "messages" };
  if (phase === "leading" && hasVoted) return { ...outward, kind: "messages" };
  if (phase === "asking" && asked.includes(id)) {
    return labelled({ ...outward, kind: "votes" }, texts().request);
  }
  if (phase === "voting" && hasVoted) return labelled({ ...inward, kind: "votes" }, texts().vote);
  if (phase === "voting" && rejections.some(({ from }) => from === id)) {
    return labelled({ ...inward, kind: "idle" }, texts().rejection);
  }
  return { ...outward, kind: roleOf(id, phase, election) === "away" ? "cut" : "idle" };
}
