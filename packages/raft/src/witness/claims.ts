// Tries to win a ticket when the other voter has failed.
//
// A process stores a *mark* in the folder of the ticket, and then lists that folder. It has won if
// it finds `open`, and no mark of another process. Of two processes, the one that lists last sees
// the mark of the other. So this needs no conditional write, which some servers silently ignore.

import { messageOf, type Random } from "@quorate/contracts";
import { votersOf } from "@quorate/core/internal";
import { descentsIn } from "../archive/format/descents.ts";
import { objectsFrom } from "../archive/format/keys.ts";
import { pause } from "../archive/upload/pause.ts";
import { randomId } from "../members/identity/random-id.ts";
import {
  type ArchiveAccess,
  bounded,
  MARK_PREFIX,
  type Objects,
  OPEN,
  ownObjects,
  wasCreatedIn,
} from "./objects.ts";

/** Why this node has not won. */
export type Obstacle =
  | { readonly type: "starting" | "marked" | "missing" | "archiveAhead" | "restored" }
  | { readonly type: "unreachable"; readonly cause: string };

type Failure = { readonly ticket: string; readonly obstacle: Obstacle; readonly pauseMs: number };

/** A new process may run on an older copy of its disk. Only its partner can detect that. */
export const START_WAIT_MS = 10_000;
/** A smaller step of the wall clock is taken for a correction of the time. */
const SUSPENSION_MS = 1000;
const FIRST_PAUSE_MS = 25;
const MAX_PAUSE_MS = 1000;

export class Claims {
  /** True once this process has passed the probe with its partner. */
  hasMetPartner = false;
  /** The number of attempts that have ended. */
  attempts = 0;
  readonly #access: ArchiveAccess;
  readonly #signal: AbortSignal;
  readonly #objects: Objects;
  /** Names the process and not its store, so that a copy of a disk inherits no win. */
  readonly #ownPrefix: string;
  #startedAtMs: number | undefined;
  /** Wall time minus monotonic time in the latest turn. */
  #clockOffsetMs = Number.POSITIVE_INFINITY;
  #isClaiming = false;
  #failure: Failure | undefined;

  constructor(access: ArchiveAccess, random: Random, signal: AbortSignal) {
    this.#access = access;
    this.#signal = signal;
    this.#objects = ownObjects(access, signal);
    this.#ownPrefix = `${MARK_PREFIX}${randomId(random)}.`;
  }

  /** Called in each turn. */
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
   * A machine that was set back with its memory is an older copy too, and would lose writes if it
   * won. Its monotonic clock has missed the time since the snapshot, so that counts as a start.
   */
  #detectSuspension(nowMs: number): void {
    const { clock } = this.#access.loop;
    const wallMs = clock.wallTime();
    // A new reading, so that a slow turn does not count as missed time.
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
    // List first. The mark of a node that can send but not receive would stop both nodes.
    const ofTicket = await this.#listAndWithdraw(ticket, [OPEN]);
    if (ofTicket !== undefined) return ofTicket;
    const mayBeOutdated = !this.hasMetPartner || this.#failure?.ticket === ticket;
    const ofHistory = mayBeOutdated ? await this.#findLaterHistory() : undefined;
    if (ofHistory !== undefined) return ofHistory;
    if (loop.raft.pollTicketToClaim() !== ticket) return "needless";
    // Each attempt has a new name, because the deletion of an earlier mark may still take effect.
    const mark = `${this.#ownPrefix}${this.attempts}`;
    await this.#objects.put(`${ticket}/${mark}`);
    // A listing without this mark is outdated, or the bucket is being emptied.
    return (await this.#listAndWithdraw(ticket, [OPEN, mark])) ?? "won";
  }

  #backOff(ticket: string, latest: Obstacle): Promise<void> {
    const previous = this.#failure?.ticket === ticket ? this.#failure : undefined;
    const pauseMs = Math.min(previous ? 2 * previous.pauseMs : FIRST_PAUSE_MS, MAX_PAUSE_MS);
    // An error names the key of its mark, and each new wording would be a line in the log.
    const obstacle = previous?.obstacle.type === latest.type ? previous.obstacle : latest;
    this.#failure = { ticket, obstacle, pauseMs };
    return pause(this.#access.loop.clock, pauseMs, this.#signal);
  }

  /** Withdraws only if there is an obstacle. Never call it after a win, whose mark must stay. */
  async #listAndWithdraw(ticket: string, needed: readonly string[]): Promise<Obstacle | undefined> {
    const names = await this.#objects.list(`${ticket}/`);
    const own = names.filter((name) => name.startsWith(this.#ownPrefix));
    const isMarked = names.some((name) => name !== OPEN && !own.includes(name));
    const isComplete = needed.every((name) => names.includes(name));
    if (isComplete && !isMarked) return undefined;
    // In a tie, each has seen the mark of the other. Exactly one withdraws, so the other wins next.
    const withdraws = !isComplete || this.#isSecondVoter;
    for (const name of withdraws ? own : []) await this.#objects.delete(`${ticket}/${name}`);
    return { type: isMarked ? "marked" : "missing" };
  }

  get #isSecondVoter(): boolean {
    const { latestConfiguration, options } = this.#access.loop.raft;
    return votersOf(latestConfiguration.configuration).some((id) => id < options.id);
  }

  /** An older copy of a disk would lose writes, and a restore has replaced the whole cluster. */
  async #findLaterHistory(): Promise<Obstacle | undefined> {
    const { loop } = this.#access;
    const archive = bounded(this.#access, this.#signal);
    const next = { clusterId: loop.clusterId(), index: loop.raft.status().lastIndex + 1 };
    for (const { parentId } of (await descentsIn(archive)).values()) {
      if (parentId === next.clusterId) return { type: "restored" };
    }
    for (const folder of ["log", "snapshots"] as const) {
      for await (const _ of objectsFrom(archive, { ...next, folder })) {
        return { type: "archiveAhead" };
      }
    }
    return undefined;
  }
}

function unreachable(error: unknown): Obstacle {
  return { type: "unreachable", cause: messageOf(error) };
}
