// `simulateApplication`: runs a program in every process of a simulated cluster, on a real
// `startNode`.

import { ReplicatedState } from "@quorate/node/internal";
import type { State } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import type { Build } from "../builds/build.ts";
import { Cluster } from "../cluster/cluster.ts";
import { Nemesis } from "../faults/nemesis.ts";
import { expandOptions } from "../options/defaults.ts";
import { execute, type SimulationResult } from "../run/run.ts";
import { Clients } from "../workload/clients.ts";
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

/** A run of an application in which every property held. */
export type ApplicationResult = SimulationResult & { readonly faults: ApplicationFaults };

/**
 * Runs an application under faults, in virtual time. Checks the properties of `simulate`, the
 * properties of `elapsedMs` and revisions, and `settle.check`.
 *
 * The same options give the same run. Rejects with a `SimulationFailure` if a property is violated,
 * and with `QUORATE_OPTIONS_INVALID` on invalid options. A failed run is not shrunk.
 */
export function simulateApplication<const R extends Releases, Final extends number = Latest<R>>(
  options: ReleasesOptions<R, Final>,
): Promise<ApplicationResult>;
/** The short form for an application with one release. */
export function simulateApplication<S extends State>(
  options: ApplicationOptions<S>,
): Promise<ApplicationResult>;
export async function simulateApplication(given: unknown): Promise<ApplicationResult> {
  const options = checkApplication(given);
  const random = new SeededRandom(options.seed);
  const { own, ofCluster } = chooseFaults(options, random.fork());
  // The checks of a program usually assume that the cluster keeps its data.
  const ofRun = { mayLoseCluster: false, ...options, faults: ofCluster, clients: 0 };
  const builds = options.releases.map(
    (state, release): Build => ({
      name: nameOfRelease(release),
      // A run only passes queries and results on, so their types do not matter.
      start: (ports, host) => application.start({ state, release }, ports, host) as never,
    }),
  );
  const code = { builds, stateMachine: () => emptyState(options) };
  // Throw here for an invalid state or limit. Later, the error would look like a failed node.
  for (const state of options.releases) emptyState(options, state);
  const cluster = new Cluster(expandOptions(ofRun, random), code, random);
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

/** Returns a state that can load and write snapshots. It never leads, so it needs no real ports. */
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
