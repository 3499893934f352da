// Records what happens during a run. It combines node statuses, injected faults and the ledger into
// a `Picture` for the dashboard, and logs an explanation of each election.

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

/** Receives each demo event as a line of terminal output. */
export type EventLog = { write(line: string): void };

/** The state of a node's process and network connections. */
export type Condition = "running" | "cut off" | "paused" | "down";

const keptIncidents = 20;
/**
 * A fault that happens up to this long before a write pause is treated as its cause. The pause
 * starts slightly after the fault because in-flight responses are still being delivered.
 */
const causeWithinMs = 500;
/**
 * Even a healthy follower trails by a few entries under load, so the dashboard ignores lag up to
 * this size.
 */
const entriesInFlight = 64;

export class Recorder {
  statuses: Statuses = new Map();
  /** The term of the most recently logged election. */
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
   * Records and logs a fault or repair. Call this before performing the action, because the cluster
   * reacts within milliseconds and the election would otherwise appear to precede its cause.
   */
  incident(text: string, isFault: boolean, detail: string = ""): void {
    const incident = { atMs: Date.now(), text, isFault };
    this.#incidents = [...this.#incidents, incident].slice(-keptIncidents);
    this.#log.write(text + detail);
  }

  /**
   * Records every node's current state, and logs any elections that we now know enough about to
   * explain.
   */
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

  /** Records a two-node cluster's state from the latest sample, and logs any changes. */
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
    if (isWholeNow && !this.#wasWhole) {
      this.#log.write("the pair is healthy and can tolerate either node failing");
    }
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
   * Annotates an election with the faults that preceded it and the write pause that clients saw.
   * This is called on every sample until the ledger can measure the pause, at which point the
   * election is logged.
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
