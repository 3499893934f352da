// Implements `simulate`, which runs a cluster from a single seed and checks every property.

import { check, checkArgument, checkRuntime, schema } from "@quorate/contracts/adapter-kit";
import { checkBuilds, presentBuild } from "./builds/build.ts";
import { Cluster } from "./cluster/cluster.ts";
import { Nemesis } from "./faults/nemesis.ts";
import { expandOptions } from "./options/defaults.ts";
import type { Settings, SimulationOptions } from "./options/options.ts";
import { SimulationFailure } from "./run/failure.ts";
import { revertIdleLeader } from "./run/reverted-leader.ts";
import { execute, type Run, type SimulationResult } from "./run/run.ts";
import { shrink } from "./run/shrink.ts";
import { Clients } from "./workload/clients.ts";
import { announceSeed } from "./world/announce-seed.ts";
import { SeededRandom } from "./world/random.ts";

type UntypedOptions = SimulationOptions<unknown, unknown, unknown>;

/** Schema for the two required callbacks. The other options are validated by `expandOptions`. */
const code = schema.object({ stateMachine: schema.callback, workload: schema.callback });

/**
 * Runs a cluster in virtual time, injecting faults while clients send operations. After the last
 * fault, the cluster must serve clients again within `recoveryMs`, and all replicas must end up in
 * the same state.
 *
 * Runs are deterministic: the same options produce exactly the same events, as long as the state
 * machine and workload depend only on their arguments. Rejects with a `SimulationFailure` if a
 * property is violated, or with `QUORATE_OPTIONS_INVALID` if the options are invalid.
 *
 * @category Start here
 */
export async function simulate<Query, QueryResult, Result>(
  options: SimulationOptions<Query, QueryResult, Result>,
): Promise<SimulationResult> {
  checkRuntime();
  check(code, { name: "", value: options, hint: "fix this option in the call to `simulate()`" });
  // It's safe to erase the types, because the simulator just passes queries and results between the
  // state machine and the workload.
  const untyped = options as UntypedOptions;
  try {
    return await runOnce(untyped);
  } catch (error) {
    const { shrinkRuns: maxRuns = 60 } = options;
    if (!(error instanceof SimulationFailure) || maxRuns === 0) throw error;
    const fails = (settings: Settings): Promise<boolean> =>
      runOnce({ ...untyped, ...settings }).then(
        () => false,
        (other: unknown) => other instanceof SimulationFailure && other.property === error.property,
      );
    const shrunk = await shrink({ ...error.settings, script: error.script }, { fails, maxRuns });
    throw error.withShrunk(shrunk);
  }
}

async function runOnce(options: UntypedOptions): Promise<SimulationResult> {
  const run = prepareRun(options);
  const result = await execute(run);
  if (result.settings.revertsLeader !== true) return result;
  const copy = prepareRun(options);
  await execute(copy);
  if (!(await revertIdleLeader(run, copy))) return result;
  const machinesReverted = result.reached.machinesReverted + 1;
  return { ...result, reached: { ...result.reached, machinesReverted } };
}

/** Sets up the cluster, the fault injector and the clients for a run. */
export function prepareRun(options: UntypedOptions): Run {
  const { seed, stateMachine, workload, builds = [presentBuild] } = options;
  checkBuilds(builds);
  announceSeed(seed);
  const random = new SeededRandom(seed);
  const newMachine = () => checkedMachine(stateMachine());
  const settings = expandOptions(options, random);
  const cluster = new Cluster(settings, { stateMachine: newMachine, builds }, random);
  const nemesis = new Nemesis(cluster, random.fork());
  const clients = new Clients(cluster, workload, random);
  return { cluster, nemesis, clients };
}

/**
 * Checks that the state machine has all the required methods. The node can't do this itself,
 * because it only sees the simulator's wrapper.
 */
function checkedMachine<Machine>(machine: Machine): Machine {
  const methods = schema.port("a state machine", "apply", "query", "snapshot", "restore");
  checkArgument(methods, "machine", machine);
  return machine;
}
