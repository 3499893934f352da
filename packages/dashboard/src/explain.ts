// Explains an election step by step, or explains why the cluster has no leader.

import { formatDuration, formatList, formatNumber, formatSentences } from "./format.ts";
import { quorumOf, suspensionOf, troublesOf } from "./headline.ts";
import { translated } from "./language.ts";
import type { Election, Period, Picture } from "./picture.ts";

/** How far an election has progressed. */
export type Phase = "before" | "leaderless" | "asking" | "voting" | "leading";

/** One line in an election's explanation. */
export type Step = {
  readonly atMs?: number;
  readonly text: string;
  readonly note?: string;
  readonly kind?: "bad" | "won";
  /** The election's phase after this step. Replays skip steps that don't have a phase. */
  readonly phase?: Phase;
};

const english = {
  asksForVotes: (id: string) => `${id} is requesting votes`,
  triesAgain: "It retries after each election timeout.",
  waitsForLeader: (id: string) => `${id} is waiting for a leader`,
  noReport: (viewer: string, ids: string) => `${viewer} has no status for ${ids}`,
  noReportNote: "Only the leader contacts every node.",
  needsMajority: (needed: number, voters: number) => `A leader needs ${needed} of ${voters} votes`,
  majorityNote: "Majorities always overlap, so a term never has two leaders.",
  needsAll: (voters: number) => `A new cluster needs votes from all ${voters} initial voters`,
  allNote: "Otherwise, nodes that lost their data could bootstrap a second cluster.",
  remedy: "Start the missing nodes or fix the network",
  remedyNote: "They may still be running and have a leader. Check with `quorate doctor`.",
  lostTerms: (from: number, to: number) =>
    `${from === to ? `Term ${to} has` : `Terms ${from}–${to} have`} no known winner`,
  lostTermsNote: "A term has no leader if votes are split or lost.",
  oldLeader: "the old leader",
  lastMessage: (id: string) => `Last message from ${id}`,
  disconnected: (id: string) => `${id} disconnected`,
  start: (id: string) => `${id} started and found no leader`,
  missed: (id: string, old: string, time: string) => `${id} missed ${old}'s heartbeats for ${time}`,
  waited: (id: string, old: string, time: string) => `${id} waited ${time} for ${old} to return`,
  steppedDown: (id: string) => `${id} stepped down`,
  transfer: (old: string, id: string) => `${old} transferred leadership to ${id}`,
  causeNotes: {
    start: "Every node starts as a follower.",
    leaderSilent:
      "Its election timer expired. Timers are random, so one node usually starts first.",
    leaderDisconnected:
      "When the leader disconnects, followers start elections early, in ID order.",
    steppedDown:
      "This happens when a leader loses its majority, it holds up calls or a new term starts.",
    transfer: "A transfer doesn't wait for the election timeout.",
  },
  asked: (id: string, ids: string) => `${id} asked ${ids}`,
  askedForVotes: (id: string, ids: string) => `${id} asked ${ids} for votes`,
  attempts: (count: number) => `This took ${count} attempts.`,
  onlyVoter: (id: string) => `${id} is the only voter`,
  byWitness: (id: string) => `The witness let ${id} continue alone`,
  voted: (ids: string, id: string) => `${ids} voted for ${id}`,
  majority: (id: string, votes: number, voters: number) =>
    `${id} won a majority (${votes} of ${voters}). Its log was at least as up to date as each ` +
    "voter's.",
  allVotes: (id: string, voters: number) =>
    `${id} won all ${voters} votes, as required in the first election.`,
  noResponse: (id: string) => `${id} hadn't responded.`,
  rejected: (id: string, reason: string) => `${id} voted no: ${reason}.`,
  rejections: new Map([
    ["olderTerm", "it was in a later term"],
    ["logBehind", "its log was newer"],
    ["alreadyVoted", "it had already voted"],
    ["hearsLeader", "it still had a leader"],
  ]),
  noReason: "no reason given",
  won: (id: string, term: number) => `${id} became the leader in term ${term}`,
  firstWrite: "First write acknowledged",
  firstCommit: "First entry committed",
  leaderless: (time: string) => `this node had no leader for ${time}; `,
  unknownPause: "the write pause is unknown",
  paused: (time: string) => `writes paused for ${time}`,
  lost: (count: number) => `, ${count === 0 ? "none" : formatNumber(count)} lost`,
};

const texts = translated(english, {
  asksForVotes: (id) => `${id} 正在请求投票`,
  triesAgain: "每次选举超时后，它都会重试。",
  waitsForLeader: (id) => `${id} 正在等待领导者`,
  noReport: (viewer, ids) => `${viewer} 没有 ${ids} 的状态`,
  noReportNote: "只有领导者与每个节点都保持联系。",
  needsMajority: (needed, voters) => `当选需要 ${voters} 票中的 ${needed} 票`,
  majorityNote: "任意两个多数派必有交集，所以一个任期不会有两个领导者。",
  needsAll: (voters) => `新集群需要全部 ${voters} 个创始节点的选票`,
  allNote: "否则，丢失数据的节点可能组建出第二个集群。",
  remedy: "请启动缺失的节点，或修复网络",
  remedyNote: "它们可能仍在运行，并且有领导者。请用 `quorate doctor` 检查。",
  lostTerms: (from, to) => `任期 ${from === to ? to : `${from}–${to}`} 没有已知的当选者`,
  lostTermsNote: "选票被瓜分或丢失时，该任期就没有领导者。",
  oldLeader: "原领导者",
  lastMessage: (id) => `收到 ${id} 的最后一条消息`,
  disconnected: (id) => `与 ${id} 的连接断开`,
  start: (id) => `${id} 启动后没有找到领导者`,
  missed: (id, old, time) => `${id} 已有 ${time} 没收到 ${old} 的心跳`,
  waited: (id, old, time) => `${id} 等了 ${time}，${old} 没有恢复`,
  steppedDown: (id) => `${id} 已经退位`,
  transfer: (old, id) => `${old} 把领导权移交给 ${id}`,
  causeNotes: {
    start: "每个节点启动时都是跟随者。",
    leaderSilent: "它的选举计时器到期了。选举超时是随机的，所以通常有一个节点先发起选举。",
    leaderDisconnected: "连接断开后，跟随者按 ID 顺序提前发起选举。",
    steppedDown: "领导者在失去多数派、拖慢调用或出现更高任期时会退位。",
    transfer: "移交不必等待选举超时。",
  },
  asked: (id, ids) => `${id} 询问了 ${ids}`,
  askedForVotes: (id, ids) => `${id} 向 ${ids} 请求投票`,
  attempts: (count) => `它共尝试了 ${count} 次。`,
  onlyVoter: (id) => `${id} 是唯一的投票者`,
  byWitness: (id) => `见证者允许 ${id} 单独继续`,
  voted: (ids, id) => `${ids} 投票给 ${id}`,
  majority: (id, votes, voters) =>
    `${id} 得到 ${voters} 票中的 ${votes} 票，已过半数。它的日志至少和每个投票者的一样新。`,
  allVotes: (id, voters) => `${id} 得到全部 ${voters} 票。集群的首次选举需要全票。`,
  noResponse: (id) => `${id} 当时没有回应。`,
  rejected: (id, reason) => `${id} 拒绝投票：${reason}。`,
  rejections: new Map([
    ["olderTerm", "它的任期更高"],
    ["logBehind", "它自己的日志更新"],
    ["alreadyVoted", "它已经投过票"],
    ["hearsLeader", "它仍有领导者"],
  ]),
  noReason: "未说明原因",
  won: (id, term) => `${id} 成为任期 ${term} 的领导者`,
  firstWrite: "第一个写入得到确认",
  firstCommit: "第一个条目已提交",
  leaderless: (time) => `本节点有 ${time} 没有领导者；`,
  unknownPause: "写入暂停的时长未知",
  paused: (time) => `写入暂停了 ${time}`,
  lost: (count) => (count === 0 ? "，没有丢失" : `，丢失 ${count} 个`),
});

/** Returns steps that explain why there's currently no leader. */
export function stepsWithoutLeader(picture: Picture): readonly Step[] {
  const { members, viewer, outsider, tolerates = 0 } = picture;
  const suspension = suspensionOf(picture);
  if (suspension !== undefined) return [{ text: suspension, kind: "bad" }];
  const steps = troublesOf(picture).map((text): Step => ({ text: text.slice(0, -1), kind: "bad" }));
  const unknown = members.filter(({ role }) => role === "unknown").map(({ id }) => id);
  if (viewer !== undefined && unknown.length > 0) {
    steps.push({ text: texts().noReport(viewer, formatList(unknown)), note: texts().noReportNote });
  }
  const newestTerm = Math.max(...members.map(({ term }) => term));
  steps.push(...lostTermsSteps({ after: latestTermWithLeader(picture), upTo: newestTerm }));
  for (const { id, role } of members) {
    if (role === "follower") steps.push({ text: texts().waitsForLeader(id) });
    if (role === "candidate") {
      steps.push({ text: texts().asksForVotes(id), note: texts().triesAgain });
    }
  }
  const { needed, voters } = quorumOf(picture);
  if (picture.lacksInitialVoters) {
    steps.push({ text: texts().needsAll(voters), note: texts().allNote }, { text: texts().remedy });
  }
  if (outsider === undefined && picture.pairTrouble === undefined) {
    steps.push({ text: texts().needsMajority(needed, voters), note: texts().majorityNote });
  }
  const isUnreachable = members.some(({ trouble }) => trouble === "unreachable");
  if (outsider === undefined && tolerates < 0 && isUnreachable) {
    steps.push({ text: texts().remedy, note: texts().remedyNote });
  }
  return steps;
}

/** Returns the latest term that's known to have had a leader. */
function latestTermWithLeader({ elections, lanes }: Picture): number | undefined {
  const leaderships = lanes.flatMap(({ changes }) => changes.filter((it) => it.role === "leader"));
  const terms = [...elections, ...leaderships].map(({ term }) => term);
  return terms.length === 0 ? undefined : Math.max(...terms);
}

/** Returns a step covering any leaderless terms between the previous leader and the winner. */
export function lostTermsOf({ previousTerm, term, isFirst }: Election): Step | undefined {
  // It's normal for the first election to take a few terms, because the nodes are still starting.
  if (isFirst) return undefined;
  return lostTermsSteps({ after: previousTerm, upTo: term - 1 })[0];
}

function lostTermsSteps({ after, upTo }: { after: number | undefined; upTo: number }): Step[] {
  if (after === undefined || upTo <= after) return [];
  return [{ text: texts().lostTerms(after + 1, upTo), note: texts().lostTermsNote, kind: "bad" }];
}

/** Returns an election's steps, from losing the old leader to the new leader's first write. */
export function stepsOf(election: Election): readonly Step[] {
  const { leaderId, term, reason, startedAtMs, wonAtMs, asked } = election;
  const steps: Step[] = [];
  for (const { atMs, text, isFault } of election.incidents ?? []) {
    steps.push(isFault ? { atMs, text, kind: "bad" } : { atMs, text });
  }
  steps.push(...lossSteps(election));
  const note = texts().causeNotes[reason];
  steps.push({ atMs: startedAtMs, text: causeOf(election), note, phase: "leaderless" });
  if (asked.length > 0) steps.push(requestStep(election));
  const lostTerms = lostTermsOf(election);
  if (lostTerms !== undefined) steps.push({ ...lostTerms, atMs: wonAtMs, phase: "asking" });
  if (asked.length > 0) steps.push(votesStep(election));
  steps.push({ atMs: wonAtMs, text: texts().won(leaderId, term), kind: "won", phase: "leading" });
  steps.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return [...steps, firstWriteStep(election)];
}

/** Returns the step where the winner lost contact with the old leader, if that leader failed. */
function lossSteps(election: Election): readonly Step[] {
  const { previousLeaderId = texts().oldLeader, reason, disconnectedAtMs } = election;
  if (disconnectedAtMs !== undefined) {
    const text = texts().disconnected(previousLeaderId);
    return [{ atMs: disconnectedAtMs, text, kind: "bad", phase: "leaderless" }];
  }
  if (reason !== "leaderSilent" && reason !== "leaderDisconnected") return [];
  const atMs = election.startedAtMs - election.silentMs;
  return [{ atMs, text: texts().lastMessage(previousLeaderId), phase: "before" }];
}

function requestStep({ leaderId, asked, rounds, startedAtMs }: Election): Step {
  const text = texts().askedForVotes(leaderId, formatList(asked));
  const step = { atMs: startedAtMs, text, phase: "asking" } as const;
  return rounds > 1 ? { ...step, note: texts().attempts(rounds) } : step;
}

function votesStep(election: Election): Step {
  const { leaderId, asked, votes, wonAtMs, isFirst } = election;
  const voters = asked.length + 1;
  const count = isFirst
    ? texts().allVotes(leaderId, voters)
    : texts().majority(leaderId, votes.length, voters);
  const missing = asked.filter((id) => !votes.includes(id)).map((id) => whyNoVote(id, election));
  const note = formatSentences(isByWitness(election) ? missing : [count, ...missing]);
  return { atMs: wonAtMs, text: votesOf(election), note, phase: "voting" };
}

function firstWriteStep({ writes, wonAtMs, committedAtMs }: Election): Step {
  if (writes && writes.untilMs >= wonAtMs) {
    return { atMs: writes.untilMs, text: texts().firstWrite, phase: "leading" };
  }
  return { atMs: committedAtMs, text: texts().firstCommit, phase: "leading" };
}

function whyNoVote(id: string, { rejections }: Election): string {
  const rejection = rejections.findLast(({ from }) => from === id);
  if (rejection === undefined) return texts().noResponse(id);
  return texts().rejected(id, texts().rejections.get(rejection.reason ?? "") ?? texts().noReason);
}

/** Describes why the winner started the election. */
export function causeOf(election: Election): string {
  const { reason, leaderId, silentMs, disconnectedAtMs, startedAtMs } = election;
  const { previousLeaderId = texts().oldLeader } = election;
  switch (reason) {
    case "start":
      return texts().start(leaderId);
    case "leaderSilent":
    case "leaderDisconnected":
      return disconnectedAtMs === undefined
        ? texts().missed(leaderId, previousLeaderId, formatDuration(silentMs))
        : texts().waited(
            leaderId,
            previousLeaderId,
            formatDuration(startedAtMs - disconnectedAtMs),
          );
    case "steppedDown":
      return texts().steppedDown(previousLeaderId);
    case "transfer":
      return texts().transfer(previousLeaderId, leaderId);
  }
}

/** When there are several voters, a node can only win on its own vote if a witness allowed it. */
function isByWitness({ leaderId, asked, votes }: Election): boolean {
  return asked.length > 0 && votes.every((id) => id === leaderId);
}

function votesOf(election: Election): string {
  const { leaderId, votes } = election;
  if (isByWitness(election)) return texts().byWitness(leaderId);
  const others = votes.filter((id) => id !== leaderId);
  if (others.length === 0) return texts().onlyVoter(leaderId);
  return texts().voted(formatList(others), leaderId);
}

/**
 * A period with no writes. If `isLocal` is set, the period only covers the time this node had no
 * leader, because it can't tell whether other nodes were accepting writes.
 */
export type Pause = Period & { readonly isLocal?: boolean };

/**
 * Returns the period during which an election blocked writes. If that's unknown, falls back to the
 * time this node spent without a leader. Returns undefined if writes hadn't started before the
 * election.
 */
export function pauseOf(election: Election): Pause | undefined {
  const { writes, isFirst, committedAtMs, pauseMs, leaderless } = election;
  if (writes !== undefined) return writes ?? undefined;
  if (isFirst) return undefined;
  if (pauseMs === undefined) return leaderless && { ...leaderless, isLocal: true };
  return { fromMs: committedAtMs - pauseMs, untilMs: committedAtMs };
}

export function lengthOf({ fromMs, untilMs }: Period): string {
  return formatDuration(untilMs - fromMs);
}

/**
 * Describes how long writes paused and, in the demo, how many were lost. Only clients can count
 * lost writes, so a node's dashboard just reports the pause.
 */
export function impactOf(election: Election): string | undefined {
  const { writes, isFirst } = election;
  const pause = pauseOf(election);
  if (pause === undefined) return isFirst || writes === null ? undefined : texts().unknownPause;
  if (pause.isLocal) return texts().leaderless(lengthOf(pause)) + texts().unknownPause;
  const paused = texts().paused(lengthOf(pause));
  return writes ? paused + texts().lost(writes.lost) : paused;
}

/** Summarizes an election's cause, votes and write pause in one line, for terminal output. */
export function describeElection(election: Election): string {
  const { leaderId, asked } = election;
  const parts = [causeOf(election)];
  if (asked.length > 0) parts.push(texts().asked(leaderId, formatList(asked)));
  parts.push(votesOf(election));
  const impact = impactOf(election);
  if (impact !== undefined) parts.push(impact);
  return parts.join("; ");
}
