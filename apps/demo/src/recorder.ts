// Combines the statuses of all nodes, the injected faults and the ledger into the picture of the page, and explains elections.

import { History, nodeOf, whyLine } from "@quorate/dashboard";
import type { Election, Incident, Link, Member, Picture } from "@quorate/dashboard";
import type { Ledger } from "./ledger.ts";
import { faultOf, type NetworkPlan } from "./network.ts";
import { leaderOf, type Statuses } from "./observer.ts";

/** Receives each event of the demo as one line. */
export type Story = { tell(line: string): void };

/** The condition of a node's process and of its connections. */
export type Condition = "running" | "cut off" | "paused" | "down";

const keptIncidents = 20;
/** Answers that were under way arrive after a fault, so the pause of writes begins a little later than its cause. */
const causeWithinMs = 500;
/** Under load, a healthy follower is always a few entries behind. */
const entriesInFlight = 64;

export class Recorder {
  /** The latest statuses. */
  statuses: Statuses = new Map();
  /** The latest term whose election was reported to the story. */
  toldTerm = 0;
  readonly #history = new History();
  readonly #lastIndexes = new Map<string, number>();
  readonly #ledger: Ledger;
  readonly #story: Story;
  #incidents: readonly Incident[] = [];
  #members: readonly Member[] = [];

  constructor(ledger: Ledger, story: Story) {
    this.#ledger = ledger;
    this.#story = story;
  }

  /** Reports a fault or a repair. Call it before the action: the cluster reacts within milliseconds. */
  incident(text: string, isFault: boolean, detail: string = ""): void {
    this.#incidents = [...this.#incidents, { atMs: Date.now(), text, isFault }].slice(
      -keptIncidents,
    );
    this.#story.tell(text + detail);
  }

  sample(statuses: Statuses, conditions: ReadonlyMap<string, Condition>): void {
    this.statuses = statuses;
    for (const { id, lastIndex, lastElection } of statuses.values()) {
      this.#lastIndexes.set(id, lastIndex);
      const isNew = this.#history.elections.every(({ term }) => term !== lastElection?.term);
      if (lastElection !== undefined && isNew)
        this.#history.addElection({ ...lastElection, writes: null });
    }
    for (const election of this.#history.elections)
      if (election.term > this.toldTerm) this.#explain(election);
    this.#members = [...conditions].map(([id, condition]) => this.#memberOf(id, condition));
    this.#history.sample(Date.now(), this.#members, this.#ledger.acknowledged);
  }

  picture(network: NetworkPlan): Omit<Picture, "title" | "tolerates"> {
    const { elections, lanes, bars } = this.#history;
    const links = network.links.flatMap(({ from, to, ...settings }): Link[] => {
      const fault = faultOf(settings);
      const isBothWays = network.links.some(
        (back) => back.from === to && back.to === from && faultOf(back) === fault,
      );
      if (fault === undefined) return [];
      return [
        { from, to, isCut: settings.cut, label: isBothWays ? fault : `${from}→${to} ${fault}` },
      ];
    });
    const total = this.#ledger.acknowledged;
    return {
      timeMs: Date.now(),
      members: this.#members,
      links,
      problems: [],
      elections,
      lanes,
      bars,
      total,
    };
  }

  #memberOf(id: string, condition: Condition): Member {
    const status = this.statuses.get(id);
    const leader = leaderOf(this.statuses);
    const lacks = leader && leader.commitIndex - (this.#lastIndexes.get(id) ?? 0);
    if (status === undefined)
      return {
        id,
        role: "away",
        term: 0,
        lacks,
        trouble: condition === "running" ? "not responding" : condition,
      };
    const trouble = condition === "running" ? undefined : condition;
    return { ...nodeOf(status), trouble, lacks: lacks && (lacks > entriesInFlight ? lacks : 0) };
  }

  #explain(election: Election): void {
    const { term, leaderId, wonAtMs, committedAtMs, pauseMs } = election;
    const pause = this.#ledger.pauseAround({
      fromMs: committedAtMs - pauseMs,
      toMs: committedAtMs,
    });
    const previous = this.#history.elections.findLast((each) => each.term < term);
    const pausedAtMs = Math.min(pause?.fromMs ?? Infinity, committedAtMs - pauseMs);
    const sinceMs = Math.max(previous?.wonAtMs ?? 0, pausedAtMs - causeWithinMs);
    const incidents = this.#incidents.filter(({ atMs }) => atMs >= sinceMs && atMs <= wonAtMs);
    const explained = {
      ...election,
      incidents,
      writes: pause ? { ...pause, lost: this.#ledger.lost } : null,
    };
    this.#history.addElection(explained);
    if (pause === undefined) return;
    this.toldTerm = term;
    this.#story.tell(`${leaderId} LEADER term ${term}`);
    this.#story.tell(`why: ${whyLine(explained)}`);
  }
}
