// Timeouts that adapt to delays. Not in the thesis, where they come from a fixed range (3.4).
//
// Short fixed timeouts replace a failed leader quickly, but they depose healthy leaders on an
// overloaded machine. So a server extends its timeouts after repeated delays, and by the time that
// its leader announces (leader-pace.ts). It drops the extension when there is evidence that the
// leader has failed.
//
// No timeout is ever shorter than the configured minimum.

import { votersOf } from "../data/configuration.ts";
import { required } from "../data/errors.ts";
import type { HeartbeatRequest } from "../data/message.ts";
import type { ServerView } from "./server-view.ts";

/** A measured delay is forgotten after this time. */
const WINDOW_MS = 10_000;
const MAX_DELAYS = 16;
/**
 * Timeouts cover this many times the measured delay, because the longest delays of a busy machine
 * far exceed the frequent ones.
 */
const SAFETY_FACTOR = 8;
const MAX_EXTENSION_MS = 2_000;
/** Limits the time that a leader can announce, so that a faulty leader can still be replaced. */
const MAX_GRACE_MS = 60_000;

type Delay = { readonly ms: number; readonly endedAt: number };

/** The delays that one server has measured, and the time that it adds to its timeouts. */
export class AdaptiveTimeouts {
  /** The longest recent delays, longest first. */
  #delays: readonly Delay[] = [];
  /** The term of the latest message from a leader. */
  #contactTerm: number | undefined;
  /** The leader's announced time between heartbeats, minus this server's own `heartbeatMs`. */
  #announcedMs = 0;
  /** A follower that blocks its event loop must not blame its leader for the silence. */
  #ownPauseMs = 0;
  /** True if the connection to the leader has closed since the leader's last message. */
  #isDisconnected = false;
  /** True if a second wait was granted since the leader's last message. */
  #hasResumed = false;

  /** Returns the time that this server adds to its timeouts now. */
  extensionMs(server: ServerView): number {
    if (server.role.name === "preCandidate") return 0;
    const isFollowing = server.role.name === "follower" && server.leaderId !== undefined;
    if (!isFollowing) return this.#measuredMs(server);
    if (this.#isDisconnected) return 0;
    return this.#announcedMs + this.#ownPauseMs + this.#measuredMs(server);
  }

  /** Replaces the pause that a follower expects of itself, also in its running timeout. */
  expectOwnPause(server: ServerView, ms: number): void {
    const beforeMs = this.extensionMs(server);
    // The pause of a leader ends with its term: see leader-pace.ts.
    this.#ownPauseMs = server.role.name === "leader" ? 0 : ms;
    const changeMs = this.extensionMs(server) - beforeMs;
    if (changeMs === 0) return;
    // A restart of the timer would wait a second time for a pause that the leader has announced.
    const movedTo = required(server.electionDeadline, "the timeout of a follower") + changeMs;
    server.electionDeadline = Math.max(movedTo, server.now + server.minTimeoutMs);
  }

  /** Returns the election timeout to use in place of the randomly drawn `timeoutMs`. */
  extend(server: ServerView, timeoutMs: number): number {
    // The wait for an idle leader is already long, so its followers skip the random part.
    if (this.graceMs(server) > 0) {
      return server.minTimeoutMs + server.extensionMs + staggerMs(server);
    }
    return timeoutMs + server.extensionMs;
  }

  /**
   * Returns the extra time that the leader has announced because it is idle, overloaded, or
   * configured differently.
   */
  graceMs(server: ServerView): number {
    return server.leaderId === undefined ? 0 : this.#graceMs;
  }

  /** Returns true if the connection to the current leader has closed since its last message. */
  hasLostConnection(server: ServerView): boolean {
    return this.#isDisconnected && server.leaderId !== undefined;
  }

  /**
   * Returns true if a late election timer should be restarted instead of starting an election.
   *
   * A late timer means that this process was paused. If the leader runs on the same host, it was
   * paused too and has not failed. The second wait is granted once for each message of the leader.
   */
  tryDeferElection(server: ServerView, lateMs: number): boolean {
    const { adaptive, heartbeatMs } = server.options.timing;
    const wasPaused = adaptive && lateMs > heartbeatMs;
    if (!wasPaused || server.leaderId === undefined) return false;
    if (this.#hasResumed || this.#isDisconnected) return false;
    this.#hasResumed = true;
    return true;
  }

  /** Records that a timer or a message is `ms` late. Delays that overlap count as one delay. */
  onDelay(server: ServerView, ms: number): void {
    if (server.options.timing.adaptive && extensionFor(server, ms) > 0) {
      this.#record(ms, server.now);
    }
  }

  /** Records a message of the leader. Call it before `leaderContactAt` is updated. */
  onLeaderContact(
    server: ServerView,
    { term, nextWithinMs }: Pick<HeartbeatRequest, "term" | "nextWithinMs">,
  ): void {
    const { adaptive, heartbeatMs } = server.options.timing;
    // The time between two leaders is not a delay.
    if (term === this.#contactTerm) {
      const silentMs = server.now - (server.leaderContactAt ?? server.now);
      this.onDelay(server, silentMs - heartbeatMs - this.#announcedMs);
    }
    if (adaptive) this.#contactTerm = term;
    if (nextWithinMs !== undefined) {
      const extraMs = Math.max(0, nextWithinMs - Math.ceil(heartbeatMs));
      this.#announcedMs = Math.min(extraMs, MAX_GRACE_MS);
    }
    this.#isDisconnected = false;
    this.#hasResumed = false;
  }

  /**
   * Shortens the wait after the connection to the leader has closed. The leader's process has
   * probably ended, so the voters campaign as soon as their promise allows. A leader that still
   * runs has two heartbeats to prevent that.
   */
  onLeaderDisconnected(server: ServerView): void {
    const { adaptive, heartbeatMs } = server.options.timing;
    if (!adaptive || this.#isDisconnected) return;
    this.#isDisconnected = true;
    const afterTwoHeartbeats = server.now + 2 * heartbeatMs;
    server.electionDeadline =
      Math.max(server.leaderLeaseEnd, afterTwoHeartbeats) + staggerMs(server);
  }

  /**
   * Drops the extension after this server has rejected a candidate whose log is behind.
   *
   * That candidate receives nothing from the leader either, so the silence is not a delay of this
   * server. Without this rule, the only server that can win might wait for seconds.
   */
  onCandidateBehind(server: ServerView): void {
    const { electionDeadline, electionTimerStarted, leaderContactAt } = server;
    if (electionDeadline === undefined || electionTimerStarted !== leaderContactAt) return;
    const usualDeadline = leaderContactAt + server.maxTimeoutMs + this.#graceMs;
    server.electionDeadline = Math.min(electionDeadline, Math.max(server.now, usualDeadline));
  }

  get #graceMs(): number {
    return this.#isDisconnected ? 0 : this.#announcedMs;
  }

  #record(ms: number, now: number): void {
    const recent = this.#recentDelays(now);
    const overlapping = recent.filter(({ endedAt }) => endedAt > now - ms);
    const latest = { ms: Math.max(ms, ...overlapping.map((delay) => delay.ms)), endedAt: now };
    const all = [latest, ...recent.filter((delay) => !overlapping.includes(delay))];
    this.#delays = all.toSorted((a, b) => b.ms - a.ms).slice(0, MAX_DELAYS);
  }

  /** Uses the second longest recent delay, because a single pause does not predict another. */
  #measuredMs(server: ServerView): number {
    if (this.#delays.length < 2) return 0;
    const [, second] = this.#recentDelays(server.now);
    return second === undefined ? 0 : extensionFor(server, second.ms);
  }

  #recentDelays(now: number): readonly Delay[] {
    return this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW_MS);
  }
}

/**
 * The time for which a leader has waited for one peer. With adaptive timing, the wait begins with
 * the first unacknowledged heartbeat: a leader that was idle or paused must not blame its peers.
 */
export class PeerSilence {
  #awaitedSince: number | undefined;

  /** True if a wait is being measured. */
  get isAwaited(): boolean {
    return this.#awaitedSince !== undefined;
  }

  /** Returns since when the peer counts as silent, given the time of its last response. */
  since(server: ServerView, lastContact: number): number {
    return server.options.timing.adaptive ? (this.#awaitedSince ?? server.now) : lastContact;
  }

  onHeartbeatSent(server: ServerView): void {
    if (server.options.timing.adaptive) this.#awaitedSince ??= server.now;
  }

  onResponse(): void {
    this.#awaitedSince = undefined;
  }
}

function extensionFor({ minTimeoutMs }: ServerView, delayMs: number): number {
  return Math.min(MAX_EXTENSION_MS, Math.max(0, SAFETY_FACTOR * delayMs - minTimeoutMs));
}

/**
 * Returns the wait that lets the followers campaign one after the other, which avoids a split vote.
 * The first follower waits a little too, because the promises of the others may end slightly later.
 */
function staggerMs({ id, leaderId, configuration, options }: ServerView): number {
  const earlier = votersOf(configuration).filter((voter) => voter !== leaderId && voter < id);
  return (earlier.length + 0.2) * options.timing.heartbeatMs;
}
