// Turns a `Picture` into text: the headline of the page, and each election as a list of steps.

import type { Election, Member, Period, Picture } from "./picture.ts";
import { formatCount, formatDuration, formatList } from "./format.ts";

export type Headline = {
  readonly title: string;
  /** Continues the title in a lighter colour. */
  readonly rest?: string;
  readonly detail: string;
  readonly tone: "good" | "warning" | "bad";
};

// One line in the explanation of an election.
export type Step = {
  readonly atMs?: number;
  readonly text: string;
  readonly note?: string;
  readonly kind?: "bad" | "won";
};

/**
 * Returns the leader with the highest term. There can be several, because a leader that is cut off
 * keeps its role for a moment.
 */
export function leaderOf({ members }: Picture): Member | undefined {
  return members.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term)[0];
}

/** Returns the most important fact about the cluster, such as who leads or why writes wait. */
export function headlineOf(picture: Picture): Headline {
  const { members, tolerates, demo, problems, viewer } = picture;
  if (demo?.verdict?.holds === false) {
    return { title: "The proof failed", detail: demo.verdict.problems.join("; "), tone: "bad" };
  }
  if (demo?.verdict !== undefined) {
    const nodes = formatCount(members.length, "node");
    const detail = `Every acknowledged write took effect exactly once on ${nodes}.`;
    return { title: "The proof held", detail, tone: "good" };
  }
  if (demo?.actions.length === 0) {
    return {
      title: "Proving …",
      detail: "The demo reads every write back from each node.",
      tone: "good",
    };
  }
  const leader = leaderOf(picture);
  const troubles = troublesOf(picture);
  // The other nodes may have a leader that the viewer cannot reach.
  const noLeader = viewer === undefined ? "No leader" : `${viewer} has no leader`;
  const detailWith = (last: string): string => [...troubles, last].join(" ");
  if (leader === undefined && members.some(({ isForeign }) => isForeign)) {
    const detail = detailWith("Check the volumes: either side may have the wrong data.");
    return { title: noLeader, detail, tone: "bad" };
  }
  if (tolerates !== undefined && tolerates < 0) {
    const detail = detailWith(`Writes need ${majorityOf(picture)} nodes that reach each other.`);
    return {
      title: leader === undefined ? noLeader : `${leader.id} has no majority`,
      detail,
      tone: "bad",
    };
  }
  if (leader === undefined) {
    const title = members.some(({ role }) => role === "candidate") ? "Electing a leader" : noLeader;
    return {
      title,
      detail: detailWith("Writes wait until a node wins an election."),
      tone: "warning",
    };
  }
  const tone = troubles.length + problems.length > 0 || tolerates === 0 ? "warning" : "good";
  const detail = detailWith(describeTolerance(picture, troubles.length > 0));
  return { title: `${leader.id} leads`, rest: `in term ${leader.term}`, detail, tone };
}

/** Returns one sentence for each kind of trouble, such as "n1 and n2 are down." */
function troublesOf({ members, links }: Picture): readonly string[] {
  const troubled = members.filter(({ trouble }) => trouble !== undefined);
  if (troubled.length === 0) return links.length > 0 ? ["The network has faults."] : [];
  const groups = Map.groupBy(troubled, ({ trouble }) => trouble);
  return [...groups].map(([trouble, group]) => {
    const names = formatList(group.map(({ id }) => id));
    return `${names} ${group.length > 1 ? "are" : "is"} ${trouble}.`;
  });
}

/** Returns a sentence on how many more nodes may fail, or on why the viewer refuses writes. */
function describeTolerance(picture: Picture, hasTrouble: boolean): string {
  const { tolerates, viewer, members, problems } = picture;
  const refusal = problems.find(({ refusesWrites }) => refusesWrites);
  if (refusal !== undefined) return `${viewer} refuses writes: ${refusal.detail}.`;
  const more = hasTrouble ? "more " : "";
  if (tolerates === 0) return `If one ${more}node fails, writes wait.`;
  if (tolerates !== undefined) {
    const failures = formatCount(tolerates, `${more}node fails`, `${more}nodes fail`);
    return `Writes continue if ${failures}.`;
  }
  // The viewer is a follower, so it can only estimate which voters are reachable.
  const voters = members.filter(({ isLearner }) => !isLearner);
  const reachable = voters.filter(({ role }) => role !== "away").length;
  const canSpareOne = reachable - 1 > voters.length / 2;
  return canSpareOne ? `${viewer} follows it.` : `If one ${more}node fails, writes may wait.`;
}

/** Returns how many votes a leader needs, such as "2 of 3". */
function majorityOf({ members, viewer }: Picture): string {
  const voters = members.filter(({ isLearner }) => !isLearner).length;
  // The first election of a cluster needs every vote.
  const isForming = viewer !== undefined && members.every(({ term }) => term === 0);
  return `${isForming ? voters : Math.floor(voters / 2) + 1} of ${voters}`;
}

/** Returns the reasons why there is no leader now. */
export function stepsWithoutLeader(picture: Picture): readonly Step[] {
  const waiting = picture.members.flatMap(({ id, role }): Step[] => {
    if (role === "candidate") {
      return [
        { text: `${id} asks for votes`, note: "It tries again after each election timeout." },
      ];
    }
    return role === "follower" ? [{ text: `${id} waits for a leader` }] : [];
  });
  const troubles = troublesOf(picture).map(
    (text): Step => ({ text: text.slice(0, -1), kind: "bad" }),
  );
  const note = "Two majorities always overlap, so a term never has two leaders.";
  return [...troubles, ...waiting, { text: `A leader needs ${majorityOf(picture)} votes`, note }];
}

const causeNotes: Readonly<Record<Election["reason"], string>> = {
  start: "Every node starts as a follower.",
  leaderSilent:
    "Its election timer ran out. Timers are random, so one node usually starts before the others.",
  leaderDisconnected:
    "The connection had closed. Followers then start elections early, in the order of their names.",
  steppedDown:
    "A leader does that when it loses its majority, its disk stalls, or a later term begins.",
  transfer: "A planned change does not wait for a timer.",
};

const refusalWords: Readonly<Record<string, string>> = {
  olderTerm: "it was in a later term",
  logBehind: "its own log was newer",
  alreadyVoted: "it had already voted",
  hearsLeader: "it still had a leader",
};

/** Returns the steps from the loss of the old leader to the first write of the new one. */
export function stepsOf(election: Election): readonly Step[] {
  const { leaderId, previousLeaderId, term, reason, startedAtMs, wonAtMs } = election;
  const steps: Step[] = [];
  for (const { atMs, text, isFault } of election.incidents ?? []) {
    steps.push(isFault ? { atMs, text, kind: "bad" } : { atMs, text });
  }
  if (reason === "leaderSilent" || reason === "leaderDisconnected") {
    const text = `The last message of ${previousLeaderId} arrived`;
    steps.push({ atMs: startedAtMs - election.silentMs, text });
  }
  steps.push({ atMs: startedAtMs, text: causeOf(election), note: causeNotes[reason] });
  if (election.asked.length > 0) steps.push(requestStep(election), votesStep(election));
  steps.push({ atMs: wonAtMs, text: `${leaderId} became leader of term ${term}`, kind: "won" });
  steps.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return [...steps, firstWriteStep(election)];
}

function requestStep({ leaderId, asked, rounds, startedAtMs }: Election): Step {
  const step = { atMs: startedAtMs, text: `${leaderId} asked ${formatList(asked)} for votes` };
  return rounds > 1 ? { ...step, note: `It needed ${rounds} attempts.` } : step;
}

function votesStep(election: Election): Step {
  const { leaderId, asked, votes, wonAtMs } = election;
  const notes = [
    `With its own vote, ${leaderId} had ${votes.length} of ${asked.length + 1}: a majority.`,
    "Its log was at least as new as each voter's.",
    ...asked.filter((id) => !votes.includes(id)).map((id) => whyNoVote(id, election)),
  ];
  return { atMs: wonAtMs, text: votesOf(election), note: notes.join(" ") };
}

function firstWriteStep({ writes, wonAtMs, committedAtMs }: Election): Step {
  if (writes && writes.untilMs >= wonAtMs) {
    return { atMs: writes.untilMs, text: "First write acknowledged" };
  }
  return { atMs: committedAtMs, text: "First entry committed" };
}

function whyNoVote(id: string, { refusals }: Election): string {
  const refusal = refusals.findLast(({ from }) => from === id);
  if (refusal === undefined) return `${id} had not answered.`;
  return `${id} refused: ${refusalWords[refusal.reason ?? ""] ?? "no reason given"}.`;
}

/** Returns why the winner of an election started it. */
export function causeOf(election: Election): string {
  const { reason, leaderId, previousLeaderId = "the old leader", silentMs } = election;
  switch (reason) {
    case "start":
      return `${leaderId} started and found no leader`;
    case "leaderSilent":
    case "leaderDisconnected":
      return `${leaderId} missed ${previousLeaderId}'s heartbeats for ${formatDuration(silentMs)}`;
    case "steppedDown":
      return `${previousLeaderId} had stepped down`;
    case "transfer":
      return `${previousLeaderId} handed over to ${leaderId}`;
  }
}

function votesOf({ leaderId, votes }: Election): string {
  const others = votes.filter((id) => id !== leaderId);
  return others.length === 0
    ? `${leaderId} is the only voter`
    : `${formatList(others)} voted for ${leaderId}`;
}

/**
 * Returns the period in which an election interrupted writes. Returns undefined if writes had not
 * begun before the election.
 */
export function pauseOf({ writes, reason, committedAtMs, pauseMs }: Election): Period | undefined {
  if (writes !== undefined) return writes ?? undefined;
  return reason === "start"
    ? undefined
    : { fromMs: committedAtMs - pauseMs, untilMs: committedAtMs };
}

/**
 * Returns how long writes paused and, in the demo, how many were lost. Only clients can count lost
 * writes, so the page of a node reports only the pause.
 */
export function outcomeOf(election: Election): string | undefined {
  const pause = pauseOf(election);
  if (pause === undefined) return undefined;
  const paused = `writes paused for ${formatDuration(pause.untilMs - pause.fromMs)}`;
  const lost = election.writes?.lost;
  if (lost === undefined) return paused;
  return `${paused}, ${lost === 0 ? "none was" : formatCount(lost, "was", "were")} lost`;
}

/** Describes an election in one line for a terminal: its cause, the votes, and the pause. */
export function describeElection(election: Election): string {
  const { leaderId, asked } = election;
  const parts = [causeOf(election)];
  if (asked.length > 0) parts.push(`${leaderId} asked ${formatList(asked)}`);
  parts.push(votesOf(election));
  const outcome = outcomeOf(election);
  if (outcome !== undefined) parts.push(outcome);
  return parts.join("; ");
}
