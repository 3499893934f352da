// Implements `simulateApplication`, which runs an application on top of the real `startNode` in
// every process of a simulated cluster.

import { checkRuntime } from "@quorate/contracts/adapter-kit";
import { ReplicatedState } from "@quorate/node/internal";
import type { State } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import type { Build } from "../builds/build.ts";
import { Cluster } from "../cluster/cluster.ts";
import { Nemesis } from "../faults/nemesis.ts";
import { expandOptions } from "../options/defaults.ts";
import { execute, type SimulationResult } from "../run/run.ts";
import { Clients } from "../workload/clients.ts";
import { announceSeed } from "../world/announce-seed.ts";
import { SeededRandom } from "../world/random.ts";
import { Application } from "./application.ts";
import { type ApplicationFaults, splitFaults } from "./faults.ts";
import {
  type AnyApplication,
  type ApplicationOptions,
  checkApplication,
  type Latest,
  type Releases,
  type ReleasesOptions,
} from "./options.ts";
import { endApplication, nameOfRelease } from "./settling.ts";

/** The result of an application run in which every property held. */
export type ApplicationResult = SimulationResult & { readonly faults: ApplicationFaults };

/**
 * Runs an application in virtual time while injecting faults. Checks the same properties as
 * `simulate`, plus the guarantees for `elapsedMs` and revisions, and finally runs `settle.check`.
 *
 * The same options always produce the same run. Rejects with a `SimulationFailure` if a property is
 * violated, or with `QUORATE_OPTIONS_INVALID` if the options are invalid. Failing runs aren't
 * shrunk.
 *
 * @category Start here
 */
export function simulateApplication<const R extends Releases, Final extends number = Latest<R>>(
  options: ReleasesOptions<R, Final>,
): Promise<ApplicationResult>;
/** Shorthand for an application with a single release. */
export function simulateApplication<S extends State>(
  options: ApplicationOptions<S>,
): Promise<ApplicationResult>;
export async function simulateApplication(given: unknown): Promise<ApplicationResult> {
  checkRuntime();
  const options = checkApplication(given);
  announceSeed(options.seed);
  const random = new SeededRandom(options.seed);
  const { own, ofCluster } = chooseFaults(options, random.fork());
  // Default `mayLoseCluster` to false, because an application's checks usually assume that the
  // cluster keeps its data.
  const defaults = { mayLoseCluster: false, stall: false } as const;
  const ofRun = { ...defaults, ...options, faults: ofCluster, clients: 0 };
  const builds = options.releases.map(
    (state, release): Build => ({
      name: nameOfRelease(release),
      // The simulator only passes queries and results through, so their types don't matter here.
      start: (ports, host) => application.start({ state, release }, ports, host) as never,
    }),
  );
  const code = { builds, stateMachine: () => emptyState(options) };
  // Validate the states and limits up front. If they were rejected during startup instead, the
  // error would look like a node failure.
  for (const state of options.releases) emptyState(options, state);
  const settings = expandOptions(ofRun, random);
  // Disable the `shutdown` fault, which would close the Raft node without the application knowing.
  // `main` is responsible for closing its own node.
  const faults = { ...settings.faults, shutdown: 0 };
  const cluster = new Cluster({ ...settings, faults }, code, random);
  const application = new Application(options, { cluster, faults: own, random: random.fork() });
  const result = await execute({
    cluster,
    nemesis: new Nemesis(cluster, random.fork()),
    clients: new Clients(cluster, () => ({ f: "none", query: undefined }), random),
    endApplication: (until) => endApplication(application, until),
  });
  return { ...result, faults: { ...result.faults, ...application.faults.injected } };
}

function chooseFaults(options: AnyApplication, random: SeededRandom) {
  const { faults = "swarm", wallClockErrorMs } = options;
  const { own, ofCluster } = splitFaults(faults, random);
  const keepsClocks = typeof faults === "string" && wallClockErrorMs !== undefined;
  return { own: keepsClocks ? { ...own, clockJump: 0 } : own, ofCluster };
}

/**
 * Returns a state that's only used to load and write snapshots. It's never the leader, so its
 * dependencies can be stubs.
 */
function emptyState(options: AnyApplication, state = options.releases[0]): ReplicatedState {
  const ignore = (): void => {};
  return new ReplicatedState(state, {
    limits: resolveLimits(options.stateLimits),
    clock: { now: () => 0, wallTime: () => 0, schedule: () => ignore, defer: ignore },
    wallClock: () => 0,
    random: () => 0,
    timeLimit: (run) => run(),
    onCommandFailed: ignore,
    onCondition: ignore,
  });
}
