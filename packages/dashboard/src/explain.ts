// Puts a picture into words: the headline, and each election as a chain of steps.

import type { Election, Member, Period, Picture } from "./picture.ts";
import { countOf, durationOf, listOf } from "./words.ts";

export type Headline = {
  readonly title: string;
  readonly rest?: string;
  readonly detail: string;
  readonly tone: "good" | "warning" | "bad";
};

export type Step = {
  readonly atMs?: number;
  readonly text: string;
  readonly note?: string;
  readonly kind?: "bad" | "won";
};

/** Returns the leader of the highest term: a leader that is cut off keeps its role for a moment. */
export function leaderOf({ members }: Picture): Member | undefined {
  return members.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term)[0];
}

export function headlineOf(picture: Picture): Headline {
  const { members, tolerates, demo, problems, viewer } = picture;
  if (demo?.verdict?.holds === false) {
    return { title: "The proof failed", detail: demo.verdict.problems.join("; "), tone: "bad" };
  }
  if (demo?.verdict !== undefined) {
    const detail = `Every acknowledged write took effect exactly once on ${countOf(members.length, "node")}.`;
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
  // The other nodes may have a leader that this one cannot reach.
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
  const detail = detailWith(reserveOf(picture, troubles.length > 0));
  return { title: `${leader.id} leads`, rest: `in term ${leader.term}`, detail, tone };
}

function troublesOf({ members, links }: Picture): readonly string[] {
  const troubled = members.filter(({ trouble }) => trouble !== undefined);
  const troubles = [...Map.groupBy(troubled, ({ trouble }) => trouble)].map(
    ([trouble, group]) =>
      `${listOf(group.map(({ id }) => id))} ${group.length > 1 ? "are" : "is"} ${trouble}.`,
  );
  return troubles.length === 0 && links.length > 0 ? ["The network has faults."] : troubles;
}

function reserveOf({ tolerates, viewer, members, problems }: Picture, hasTrouble: boolean): string {
  const refusal = problems.find(({ refusesWrites }) => refusesWrites);
  if (refusal !== undefined) return `${viewer} refuses writes: ${refusal.detail}.`;
  const more = hasTrouble ? "more " : "";
  if (tolerates === 0) return `If one ${more}node fails, writes wait.`;
  if (tolerates !== undefined)
    return `Writes continue if ${countOf(tolerates, `${more}node fails`, `${more}nodes fail`)}.`;
  const voters = members.filter(({ isLearner }) => !isLearner);
  const isTight = voters.filter(({ role }) => role !== "away").length - 1 <= voters.length / 2;
  return isTight ? `If one ${more}node fails, writes may wait.` : `${viewer} follows it.`;
}

function majorityOf({ members, viewer }: Picture): string {
  const voters = members.filter(({ isLearner }) => !isLearner).length;
  // The first election of a cluster needs every vote.
  const isForming = viewer !== undefined && members.every(({ term }) => term === 0);
  return `${isForming ? voters : Math.floor(voters / 2) + 1} of ${voters}`;
}

/** Returns the reasons why there is no leader now. */
export function stepsWithoutLeader(picture: Picture): readonly Step[] {
  const waiting = picture.members.flatMap(({ id, role }): Step[] => {
    if (role === "candidate")
      return [
        { text: `${id} asks for votes`, note: "It tries again after each election timeout." },
      ];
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
  const {
    leaderId,
    previousLeaderId,
    term,
    reason,
    asked,
    votes,
    rounds,
    startedAtMs,
    wonAtMs,
    writes,
  } = election;
  const { incidents = [] } = election;
  const steps = incidents.map(
    ({ atMs, text, isFault }): Step => ({ atMs, text, ...(isFault && { kind: "bad" }) }),
  );
  if (reason === "leaderSilent" || reason === "leaderDisconnected") {
    const text = `The last message of ${previousLeaderId} arrived`;
    steps.push({ atMs: startedAtMs - election.silentMs, text });
  }
  steps.push({ atMs: startedAtMs, text: causeOf(election), note: causeNotes[reason] });
  if (asked.length > 0) {
    const text = `${leaderId} asked ${listOf(asked)} for votes`;
    steps.push({
      atMs: startedAtMs,
      text,
      ...(rounds > 1 && { note: `It needed ${rounds} attempts.` }),
    });
    const others = asked.filter((id) => !votes.includes(id)).map((id) => whyNoVote(id, election));
    const majority = `With its own vote, ${leaderId} had ${votes.length} of ${asked.length + 1}: a majority.`;
    const log = "Its log was at least as new as each voter's.";
    steps.push({
      atMs: wonAtMs,
      text: votesOf(election),
      note: [majority, log, ...others].join(" "),
    });
  }
  steps.push({ atMs: wonAtMs, text: `${leaderId} became leader of term ${term}`, kind: "won" });
  const last =
    writes && writes.untilMs >= wonAtMs
      ? { atMs: writes.untilMs, text: "First write acknowledged" }
      : { atMs: election.committedAtMs, text: "First entry committed" };
  return [...steps.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)), last];
}

function whyNoVote(id: string, { refusals }: Election): string {
  const refusal = refusals.findLast(({ from }) => from === id);
  if (refusal === undefined) return `${id} had not answered.`;
  return `${id} refused: ${refusalWords[refusal.reason ?? ""] ?? "no reason given"}.`;
}

export function causeOf({
  reason,
  leaderId,
  previousLeaderId = "the old leader",
  silentMs,
}: Election): string {
  switch (reason) {
    case "start":
      return `${leaderId} started and found no leader`;
    case "leaderSilent":
    case "leaderDisconnected":
      return `${leaderId} missed ${previousLeaderId}'s heartbeats for ${durationOf(silentMs)}`;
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
    : `${listOf(others)} voted for ${leaderId}`;
}

/** Returns the time without writes; undefined if there were none before the election. */
export function pauseOf({ writes, reason, committedAtMs, pauseMs }: Election): Period | undefined {
  if (writes !== undefined) return writes ?? undefined;
  return reason === "start"
    ? undefined
    : { fromMs: committedAtMs - pauseMs, untilMs: committedAtMs };
}

/** Only clients can count lost writes, so the page of a node reports the pause alone. */
export function outcomeOf(election: Election): string | undefined {
  const pause = pauseOf(election);
  if (pause === undefined) return undefined;
  const paused = `writes paused for ${durationOf(pause.untilMs - pause.fromMs)}`;
  const lost = election.writes?.lost;
  return lost === undefined
    ? paused
    : `${paused}, ${lost === 0 ? "none was" : countOf(lost, "was", "were")} lost`;
}

/** Returns an election in one line: its cause, the votes, and the pause of writes. */
export function whyLine(election: Election): string {
  const asked =
    election.asked.length === 0
      ? undefined
      : `${election.leaderId} asked ${listOf(election.asked)}`;
  return [causeOf(election), asked, votesOf(election), outcomeOf(election)]
    .filter(Boolean)
    .join("; ");
}
