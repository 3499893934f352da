// `simulate`: runs a cluster from one seed and checks all properties.

import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { checkBuilds, presentBuild } from "./builds/build.ts";
import { Cluster } from "./cluster/cluster.ts";
import { Nemesis } from "./faults/nemesis.ts";
import { expandOptions } from "./options/defaults.ts";
import type { Settings, SimulationOptions } from "./options/options.ts";
import { SimulationFailure } from "./run/failure.ts";
import { execute, type SimulationResult } from "./run/run.ts";
import { shrink } from "./run/shrink.ts";
import { Clients } from "./workload/clients.ts";
import { SeededRandom } from "./world/random.ts";

type UntypedOptions = SimulationOptions<unknown, unknown, unknown>;

/** The two required functions. `expandOptions` validates the other options. */
const code = schema.object({ stateMachine: schema.callback, workload: schema.callback });

/**
 * Runs a cluster in virtual time. Clients send operations while faults are injected. After the last
 * fault, the cluster must serve clients again within `recoveryMs`, and end with equal replicas.
 *
 * The same options give the same run, event for event, if the state machine and the workload use
 * nothing but their arguments. Rejects with a `SimulationFailure` if a property is violated, and
 * with `QUORATE_OPTIONS_INVALID` on invalid options.
 */
export async function simulate<Query, QueryResult, Result>(
  options: SimulationOptions<Query, QueryResult, Result>,
): Promise<SimulationResult> {
  check(code, { name: "", value: options, hint: "correct this option of simulate" });
  // A run only passes queries and results between the state machine and its workload.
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
  return execute(prepareRun(options));
}

/** Creates the cluster, its faults and its clients. */
export function prepareRun(options: UntypedOptions): Parameters<typeof execute>[0] {
  const { seed, stateMachine, workload, builds = [presentBuild] } = options;
  checkBuilds(builds);
  const random = new SeededRandom(seed);
  const newMachine = () => checkedMachine(stateMachine());
  const settings = expandOptions(options, random);
  const cluster = new Cluster(settings, { stateMachine: newMachine, builds }, random);
  const nemesis = new Nemesis(cluster, random.fork());
  const clients = new Clients(cluster, workload, random);
  return { cluster, nemesis, clients };
}

/** The node sees only the simulator's wrapper, so it would not report a missing method. */
function checkedMachine<Machine>(machine: Machine): Machine {
  const methods = schema.port("a state machine", "apply", "query", "snapshot", "restore");
  checkArgument(methods, "machine", machine);
  return machine;
}
