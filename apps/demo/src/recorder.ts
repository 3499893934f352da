// Records what happens during a run. It combines the statuses of all nodes, the injected faults and
// the ledger into the `Picture` for the page, and logs an explanation of each election.

import type { NodeStatus } from "@quorate/counter";
import {
  describeElection,
  type Election,
  History,
  type Incident,
  type Link,
  type Member,
  memberFromStatus,
  pairTroubleOf,
  type Picture,
} from "@quorate/dashboard/internal";
import type { Ledger } from "./ledger.ts";
import { faultOf, type NetworkPlan } from "./network.ts";
import { leaderOf, type Statuses } from "./observer.ts";
import { isAboutWitness, isWhole } from "./pair.ts";

/** Receives each event of the demo as one line, for the terminal. */
export type EventLog = { write(line: string): void };

/** The condition of a node's process and of its connections. */
export type Condition = "running" | "cut off" | "paused" | "down";

const keptIncidents = 20;
/**
 * A fault up to this long before a pause in the writes counts as its cause. The pause begins later
 * than the fault, because responses that were in flight still arrive.
 */
const causeWithinMs = 500;
/**
 * Under load, even a healthy follower is a few entries behind. The page shows only a larger lag.
 */
const entriesInFlight = 64;

export class Recorder {
  /** The latest statuses. */
  statuses: Statuses = new Map();
  /** The term of the latest election that was logged. */
  loggedTerm = 0;
  readonly #history = new History();
  readonly #lastIndexes = new Map<string, number>();
  readonly #ledger: Ledger;
  readonly #log: EventLog;
  #incidents: readonly Incident[] = [];
  #members: readonly Member[] = [];
  #pairConditions: NodeStatus["conditions"] = [];
  #pairTrouble: Picture["pairTrouble"];
  #wasWhole = false;

  constructor(ledger: Ledger, log: EventLog) {
    this.#ledger = ledger;
    this.#log = log;
  }

  /**
   * Records and logs a fault or a repair. Call this before the action: the cluster reacts within
   * milliseconds, and its election must not appear earlier than the cause.
   */
  incident(text: string, isFault: boolean, detail: string = ""): void {
    const incident = { atMs: Date.now(), text, isFault };
    this.#incidents = [...this.#incidents, incident].slice(-keptIncidents);
    this.#log.write(text + detail);
  }

  /** Records the current state of all nodes, and logs the elections that can now be explained. */
  sample(statuses: Statuses, conditions: ReadonlyMap<string, Condition>): void {
    this.statuses = statuses;
    for (const { id, lastIndex, lastElection } of statuses.values()) {
      this.#lastIndexes.set(id, lastIndex);
      const isNew = this.#history.elections.every(({ term }) => term !== lastElection?.term);
      if (lastElection !== undefined && isNew) {
        this.#history.addElection({ ...lastElection, writes: null });
      }
    }
    for (const election of this.#history.elections) {
      if (election.term > this.loggedTerm) this.#explain(election);
    }
    this.#members = [...conditions].map(([id, condition]) => this.#memberOf(id, condition));
    this.#history.sample(Date.now(), this.#members, this.#ledger.acknowledged);
  }

  /** Records the state of a pair according to the latest sample, and logs its changes. */
  samplePair(): void {
    const reports = [...this.statuses.values()];
    const reporter = leaderOf(this.statuses) ?? reports[0];
    this.#pairTrouble = reporter && pairTroubleOf(reporter);
    const previous = this.#pairConditions;
    this.#pairConditions = reports.flatMap(({ conditions }) => conditions.filter(isAboutWitness));
    for (const { code, reason, detail } of this.#pairConditions) {
      const isKnown = previous.some((each) => each.code === code && each.reason === reason);
      if (!isKnown) this.#log.write(detail);
    }
    const isWholeNow = reports.some(isWhole);
    if (isWholeNow && !this.#wasWhole) this.#log.write("the pair is whole: either node may fail");
    this.#wasWhole = isWholeNow;
  }

  picture(network: NetworkPlan): Omit<Picture, "title" | "tolerates"> {
    const { elections, lanes, bars } = this.#history;
    const links = network.links.flatMap(({ from, to, ...settings }): Link[] => {
      const fault = faultOf(settings);
      if (fault === undefined) return [];
      const isBothWays = network.links.some(
        (back) => back.from === to && back.to === from && faultOf(back) === fault,
      );
      return [
        { from, to, isCut: settings.cut, label: isBothWays ? fault : `${from}→${to} ${fault}` },
      ];
    });
    const total = this.#ledger.acknowledged;
    return {
      timeMs: Date.now(),
      members: this.#members,
      links,
      conditions: this.#pairConditions,
      pairTrouble: this.#pairTrouble,
      elections,
      lanes,
      bars,
      total,
    };
  }

  #memberOf(id: string, condition: Condition): Member {
    const status = this.statuses.get(id);
    const leader = leaderOf(this.statuses);
    const lag = leader && leader.commitIndex - (this.#lastIndexes.get(id) ?? 0);
    const trouble = condition === "running" ? undefined : condition;
    if (status === undefined) {
      return {
        id,
        role: "away",
        term: 0,
        missingEntries: lag,
        trouble: trouble ?? "not responding",
      };
    }
    const isUpToDate = lag !== undefined && lag <= entriesInFlight;
    return { ...memberFromStatus(status), trouble, missingEntries: isUpToDate ? 0 : lag };
  }

  /**
   * Adds the preceding faults and the clients' pause to an election. Logs the election as soon as
   * the ledger can measure that pause. Until then, each sample calls this method again.
   */
  #explain(election: Election): void {
    const { term, leaderId, wonAtMs, committedAtMs, startedAtMs, silentMs } = election;
    const lostAtMs = election.disconnectedAtMs ?? startedAtMs - silentMs;
    const pause = this.#ledger.pauseAround({ fromMs: lostAtMs, toMs: committedAtMs });
    const previous = this.#history.elections.findLast((each) => each.term < term);
    const pausedAtMs = Math.min(pause?.fromMs ?? Infinity, lostAtMs);
    const sinceMs = Math.max(previous?.wonAtMs ?? 0, pausedAtMs - causeWithinMs);
    const incidents = this.#incidents.filter(({ atMs }) => atMs >= sinceMs && atMs <= wonAtMs);
    const explained = {
      ...election,
      incidents,
      writes: pause ? { ...pause, lost: this.#ledger.lost } : null,
    };
    this.#history.addElection(explained);
    if (pause === undefined) return;
    this.loggedTerm = term;
    this.#log.write(`${leaderId} LEADER term ${term}`);
    this.#log.write(`why: ${describeElection(explained)}`);
  }
}
