// Tries to win the witness ticket when the other voter has failed.
//
// To claim a ticket, a process writes a *mark* object to the ticket's folder and then lists the
// folder. It wins if the listing contains `open` and doesn't contain another process's mark. If two
// processes race, whichever lists last will see the other's mark, so they can't both win. This
// avoids relying on conditional writes, which some servers silently ignore.

import { messageOf, type Random } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import { votersOf } from "@quorate/core/internal";
import { isReplaced } from "../archive/format/clusters.ts";
import { randomId } from "../members/identity/random-id.ts";
import { laterObjects } from "./catch-up.ts";
import {
  type ArchiveAccess,
  bounded,
  MARK_PREFIX,
  type Objects,
  OPEN,
  ownObjects,
  wasCreatedIn,
} from "./objects.ts";
import { Pacer } from "./pacer.ts";

/** The reason why this node hasn't won the ticket. */
export type Obstacle =
  | { readonly type: "starting" | "marked" | "missing" | "archiveAhead" | "restored" }
  | { readonly type: "unreachable"; readonly cause: string };

type Failure = { readonly ticket: string; readonly obstacle: Obstacle; readonly pauseMs: number };

/**
 * How long a new process waits for its partner before claiming a ticket. The process could be
 * running on an outdated copy of its data, and only the partner can detect that.
 */
export const START_WAIT_MS = 10_000;
/**
 * Wall clock jumps smaller than this are treated as routine clock adjustments rather than as a sign
 * that the host was suspended.
 */
const SUSPENSION_MS = 1000;
const FIRST_PAUSE_MS = 25;
const MAX_PAUSE_MS = 1000;

export class Claims {
  /** True once this process and its partner have passed the consistency probe. See probe.ts. */
  hasMetPartner = false;
  /** The number of claim attempts that have finished, whether or not they succeeded. */
  attempts = 0;
  readonly #access: ArchiveAccess;
  readonly #signal: AbortSignal;
  readonly #objects: Objects;
  /**
   * Marks identify the process rather than its store, so that a copy of the data directory can't
   * inherit a win.
   */
  readonly #ownPrefix: string;
  #startedAtMs: number | undefined;
  /** The difference between wall time and monotonic time, as of the last turn. */
  #clockOffsetMs = Number.POSITIVE_INFINITY;
  #isClaiming = false;
  #failure: Failure | undefined;

  constructor(access: ArchiveAccess, random: Random, signal: AbortSignal) {
    this.#access = access;
    this.#signal = signal;
    this.#objects = new Pacer(access.loop.clock).pace(ownObjects(access, signal), signal);
    this.#ownPrefix = `${MARK_PREFIX}${randomId(random)}.`;
  }

  /** Starts claiming the ticket if the core wants it. Called on every turn of the node's loop. */
  claimIfDue(nowMs: number): void {
    this.#startedAtMs ??= nowMs;
    this.#detectSuspension(nowMs);
    const ticket = this.#access.loop.raft.pollTicketToClaim();
    if (ticket !== undefined && !this.#isClaiming && !this.#isStarting) void this.#claim(ticket);
  }

  obstacleTo(ticket: string): Obstacle | undefined {
    if (this.#failure?.ticket === ticket) return this.#failure.obstacle;
    return this.hasMetPartner ? undefined : { type: "starting" };
  }

  get #isStarting(): boolean {
    const nowMs = this.#access.loop.clock.now();
    return !this.hasMetPartner && nowMs - (this.#startedAtMs ?? nowMs) < START_WAIT_MS;
  }

  /**
   * Treats a jump in the wall clock as a restart. A VM that was reverted to a memory snapshot has
   * outdated data, so it would lose writes if it won the ticket. We can detect this because its
   * monotonic clock won't include the time since the snapshot was taken.
   */
  #detectSuspension(nowMs: number): void {
    const { clock } = this.#access.loop;
    const wallMs = clock.wallTime();
    // Read the monotonic clock again instead of using `nowMs`, so that a slow turn isn't mistaken
    // for a suspension.
    const missedMs = wallMs - clock.now() - this.#clockOffsetMs;
    this.#clockOffsetMs = wallMs - nowMs;
    if (missedMs < SUSPENSION_MS) return;
    this.hasMetPartner = false;
    this.#startedAtMs = nowMs;
  }

  async #claim(ticket: string): Promise<void> {
    const { raft, clock, scheduleTurn } = this.#access.loop;
    this.#isClaiming = true;
    const result = await this.#attempt(ticket).catch(unreachable);
    this.attempts += 1;
    if (this.#signal.aborted) return;
    if (result === "won") raft.reportTicketWon(ticket, clock.now());
    else if (result !== "needless") await this.#backOff(ticket, result);
    this.#isClaiming = false;
    scheduleTurn();
  }

  async #attempt(ticket: string): Promise<Obstacle | "won" | "needless"> {
    const { loop, archive } = this.#access;
    if (!this.hasMetPartner && !wasCreatedIn(archive, ticket)) return { type: "missing" };
    // List the folder before writing a mark. Otherwise a node that can send requests but can't
    // receive responses would leave a mark that blocks both nodes.
    const ofTicket = await this.#listAndWithdraw(ticket, [OPEN]);
    if (ofTicket !== undefined) return ofTicket;
    const mayBeOutdated = !this.hasMetPartner || this.#failure?.ticket === ticket;
    const ofHistory = mayBeOutdated ? await this.#findLaterHistory() : undefined;
    if (ofHistory !== undefined) return ofHistory;
    if (loop.raft.pollTicketToClaim() !== ticket) return "needless";
    // Use a new name for each attempt, because a delayed request to delete an earlier mark could
    // still take effect.
    const mark = `${this.#ownPrefix}${this.attempts}`;
    await this.#objects.put(`${ticket}/${mark}`);
    // The listing must include our own mark. If it doesn't, either the listing is stale or the
    // bucket is being emptied.
    return (await this.#listAndWithdraw(ticket, [OPEN, mark])) ?? "won";
  }

  #backOff(ticket: string, latest: Obstacle): Promise<void> {
    const previous = this.#failure?.ticket === ticket ? this.#failure : undefined;
    const pauseMs = Math.min(previous ? 2 * previous.pauseMs : FIRST_PAUSE_MS, MAX_PAUSE_MS);
    // Keep the first error of each type. Error messages include the mark's key, which changes on
    // every attempt, so each retry would otherwise produce a new log line.
    const obstacle = previous?.obstacle.type === latest.type ? previous.obstacle : latest;
    this.#failure = { ticket, obstacle, pauseMs };
    return sleep(this.#access.loop.clock, pauseMs, this.#signal);
  }

  /**
   * Lists the ticket's folder and returns whatever is preventing a win, in which case our marks may
   * be withdrawn. Never call this after winning, because the winner's mark must stay in place.
   */
  async #listAndWithdraw(ticket: string, needed: readonly string[]): Promise<Obstacle | undefined> {
    const names = await this.#objects.list(`${ticket}/`);
    const own = names.filter((name) => name.startsWith(this.#ownPrefix));
    const isMarked = names.some((name) => name !== OPEN && !own.includes(name));
    const isComplete = needed.every((name) => names.includes(name));
    if (isComplete && !isMarked) return undefined;
    // If both nodes see each other's marks, break the tie by having exactly one of them withdraw,
    // so that the other wins on its next attempt.
    const withdraws = !isComplete || this.#isSecondVoter;
    for (const name of withdraws ? own : []) await this.#objects.delete(`${ticket}/${name}`);
    return { type: isMarked ? "marked" : "missing" };
  }

  get #isSecondVoter(): boolean {
    const { latestConfiguration, options } = this.#access.loop.raft;
    return votersOf(latestConfiguration.configuration).some((id) => id < options.id);
  }

  /**
   * Checks whether the archive has moved on without this node. If it has newer entries, our data is
   * outdated and winning would lose writes. If it shows a restore, this whole cluster has been
   * replaced. The check at startup (catch-up.ts) isn't enough, because it may have failed.
   */
  async #findLaterHistory(): Promise<Obstacle | undefined> {
    const { loop } = this.#access;
    const archive = bounded(this.#access, this.#signal);
    if (await isReplaced(archive, loop.clusterId())) return { type: "restored" };
    for (const objects of laterObjects(archive, loop)) {
      for await (const _ of objects) return { type: "archiveAhead" };
    }
    return undefined;
  }
}

function unreachable(error: unknown): Obstacle {
  return { type: "unreachable", cause: messageOf(error) };
}
