// A simulated cluster, made up of hosts, a network and checkers. Clients and the nemesis act on the
// cluster from the outside.

import type { Configuration, StateMachine } from "@quorate/contracts";
import type { Build } from "../builds/build.ts";
import { Rollout } from "../builds/rollout.ts";
import {
  countLeaderships,
  countLogChanges,
  countReads,
  countSettings,
} from "../checkers/coverage.ts";
import { Inspector, type Report } from "../checkers/inspector.ts";
import { Tickets } from "../checkers/tickets.ts";
import type { Settings } from "../options/options.ts";
import { Bucket } from "../ports/bucket.ts";
import { Network } from "../ports/network.ts";
import type { SeededRandom } from "../world/random.ts";
import { World } from "../world/world.ts";
import { Lives } from "./lives.ts";
import { Forwarding } from "./forwarding.ts";
import { Machine, type MachineContext } from "./machine.ts";
import { MemberLists } from "./member-lists.ts";
import { Shutdowns } from "./shutdowns.ts";

/** The code that the nodes run. */
export type Code = {
  readonly stateMachine: () => StateMachine<unknown, unknown, unknown>;
  readonly builds: readonly Build[];
};

type Violation = { readonly property: string; readonly finding: string; readonly cause?: unknown };

export class Cluster implements MachineContext {
  readonly settings: Settings;
  readonly stateMachine: Code["stateMachine"];
  readonly world: World = new World();
  readonly network: Network;
  /** Undefined if the cluster doesn't use a witness. */
  readonly bucket: Bucket | undefined;
  readonly tickets: Tickets;
  readonly forwarding: Forwarding = new Forwarding(this.world.reached);
  readonly shutdowns: Shutdowns;
  readonly rollout: Rollout;
  /** The cluster's initial configuration. */
  readonly initialVoters: Configuration;
  readonly machines: readonly Machine[];
  readonly lives: Lives;
  readonly lists: MemberLists;
  readonly inspector: Inspector;
  nextLeaderEffects: number | undefined;
  /** The first property violation in this run, if any. */
  violation: Violation | undefined;

  constructor(settings: Settings, code: Code, random: SeededRandom) {
    const { world } = this;
    const { nodes, spares, faults, raft } = settings;
    const [, maxMs] = raft.electionTimeoutMs ?? [150, 300];
    const ids = Array.from({ length: nodes + spares }, (_, position) => `n${position + 1}`);
    world.faults = faults;
    this.settings = settings;
    this.stateMachine = code.stateMachine;
    this.network = new Network({
      world,
      random: random.fork(),
      longestDelayMs: 10 * maxMs,
      report: this.report,
    });
    this.tickets = new Tickets(world.reached, this.report);
    this.bucket = settings.witness ? new Bucket(world, random.fork(), this.tickets) : undefined;
    this.shutdowns = new Shutdowns(world, this.report);
    this.rollout = new Rollout(code.builds, world.reached);
    this.initialVoters = { voters: ids.slice(0, settings.startsAlone ? 1 : nodes), learners: [] };
    this.machines = ids.map((id) => new Machine(id, this, random));
    this.lives = new Lives(world, this.machines, this.report);
    this.lists = new MemberLists(this, random.fork());
    const details = {
      nodes: this.machines,
      initialVoters: this.initialVoters,
      nowMs: () => world.nowMs,
      fastestClockRate: 1 + faults.clockDrift,
    };
    const counters = [
      countLeaderships(world.reached),
      countLogChanges(world.reached),
      countReads(world.reached, details),
      countSettings(world.reached),
    ];
    this.inspector = new Inspector(details, this.report, [...counters, this.rollout, this.lives]);
  }

  /**
   * Returns a leader of the current cluster. This could be a deposed leader that hasn't stepped
   * down yet.
   */
  get leader(): Machine | undefined {
    return this.machines.find((machine) => machine.isLeader && !this.lives.isForeign(machine));
  }

  /** Records a violation and stops the run after the current event. */
  readonly report: Report = (property, finding) => {
    this.violation ??= { property, finding };
    this.world.stop();
  };
}
