// Implements `simulateDeploys`, which starts instances that discover each other through DNS or a
// broker, then puts them through a random sequence of deploys and accidents.

import { checkRuntime } from "@quorate/contracts/adapter-kit";
import { optionError } from "../options/invalid-option.ts";
import { announceSeed } from "../world/announce-seed.ts";
import { SeededRandom } from "../world/random.ts";
import { Site, type Violation } from "./site.ts";
import { firstStart, type StepName, steps, untilAllWrite } from "./steps.ts";

/** Options for `simulateDeploys`. Any that you omit are chosen based on the seed. */
export type DeployOptions = {
  /** Must be a safe integer. */
  readonly seed: number;
  /** If true, instances discover each other through a broker instead of DNS. */
  readonly broker?: boolean;
  /**
   * The initial value of the `voters` option. Setting it to 2 also adds a witness, but 2 is never
   * chosen automatically.
   */
  readonly voters?: 1 | 2 | 3 | 5;
  /**
   * The steps to choose from. Each run picks three, skipping any that don't apply to the cluster.
   */
  readonly steps?: readonly StepName[];
};

/** The result of a deploy simulation in which every property held. */
export type DeployResult = {
  readonly usesBroker: boolean;
  /** The steps that ran after the initial startup. */
  readonly steps: readonly StepName[];
  readonly acknowledgedWrites: number;
  /** The longest gap between acknowledged writes, including time that the clients spent idle. */
  readonly longestPauseMs: number;
  readonly simulatedMs: number;
  readonly events: number;
  /** A hash of every event in the run. Identical runs have identical hashes. */
  readonly traceHash: string;
};

/** The error that `simulateDeploys` rejects with when a property is violated. */
export type DeployFailure = Error &
  Violation & { readonly code: "QUORATE_SIMULATION_FAILED"; readonly seed: number };

const STEPS = 3;
// The cast is safe because `steps` has exactly these keys.
const allSteps = Object.keys(steps) as readonly StepName[];

/**
 * Simulates deploying instances that use the `peers` and `voters` options, under load and with
 * stale or partial DNS responses, reused addresses and message loss. Every third seed uses a
 * broker, which can be partitioned or go down. Checks that only one cluster acknowledges writes,
 * that no write is lost, that every step finishes, and that the cluster ends up with the requested
 * number of voters.
 *
 * The same options always produce the same run. Rejects with a `DeployFailure` if a property is
 * violated, or with `QUORATE_OPTIONS_INVALID` if the options are invalid.
 */
export async function simulateDeploys(options: DeployOptions): Promise<DeployResult> {
  checkRuntime();
  checkOptions(options);
  announceSeed(options.seed);
  const random = new SeededRandom(options.seed);
  const usesBroker = options.broker ?? options.seed % 3 === 0;
  const site = new Site(random, { usesBroker, hasWitness: options.voters === 2 });
  const drawnVoters = random.pick([1, 3, 3, 3, 5]);
  site.voters = options.voters ?? drawnVoters;
  const { world, writes } = site;
  const done: StepName[] = [];
  const deploying = deploy(site, { choices: options.steps ?? allSteps, done });
  deploying.then(
    () => world.stop(),
    (error: unknown) => site.report("unexpected stop", String(error)),
  );
  await world.run(Number.POSITIVE_INFINITY);
  if (site.violation !== undefined) throw failureOf(site, site.violation, options);
  return {
    usesBroker,
    steps: done,
    acknowledgedWrites: writes.acknowledged,
    longestPauseMs: writes.longestPauseMs,
    simulatedMs: world.nowMs,
    events: world.events,
    traceHash: world.trace.hash(),
  };
}

async function deploy(
  site: Site,
  { choices, done }: { readonly choices: readonly StepName[]; readonly done: StepName[] },
): Promise<void> {
  const { random, network, dns, world } = site;
  network.loss = random.pick([0, 0, 0.01, 0.05]);
  const omission = random.pick([0, 0.02, 0.1]);
  world.trace.note("faults", "", 0, { loss: network.loss, omission });
  await whileDnsOmits(site, omission, firstStart);
  if (random.chance(0.5)) site.expirePermission();
  for (let count = 0; count < STEPS; count += 1) {
    const possible = choices.filter((name) => steps[name].isPossible?.(site) ?? true);
    if (possible.length === 0) break;
    const name = random.pick(possible);
    done.push(name);
    world.trace.note("STEP", name, 0, "");
    await whileDnsOmits(site, omission, steps[name].run);
  }
  network.loss = 0;
  dns.omission = 0;
  await untilAllWrite(site);
  await site.until(`the cluster to have ${site.voters} voters and no other nodes`, () =>
    hasWantedMembers(site),
  );
}

/**
 * Runs a step to completion. DNS only omits records for the first 20 s, because a cluster can't
 * bootstrap while the responses keep changing.
 */
async function whileDnsOmits(site: Site, omission: number, run: (site: Site) => Promise<void>) {
  site.dns.omission = omission;
  const recovery = site.world.after(20_000, () => {
    site.dns.omission = 0;
  });
  await run(site);
  await site.untilReady();
  await site.untilExited();
  recovery.isCancelled = true;
}

function hasWantedMembers(site: Site): boolean {
  const ids = site.wanted.map(({ node }) => node?.id);
  return site.wanted.every(({ node }) => {
    const { voters = [], learners = [], outgoing } = node?.raft.currentStatus().configuration ?? {};
    const areAllAlive = [...voters, ...learners].every((id) => ids.includes(id));
    return outgoing === undefined && voters.length === site.voters && areAllAlive;
  });
}

function failureOf(site: Site, violation: Violation, options: DeployOptions): DeployFailure {
  const { seed } = options;
  const discovery = site.broker === undefined ? "DNS" : "a broker";
  const paragraphs = [
    `${violation.property} does not hold after ${site.world.nowMs.toFixed(3)} ms ` +
      `(seed ${seed}, with ${discovery}): ${violation.finding}`,
    ["Most recent events:", ...site.world.trace.describeLatest()].join("\n"),
    ["Instances:", ...site.running.map((instance) => instance.describe())].join("\n"),
    `To reproduce this run: await simulateDeploys(${JSON.stringify(options)})`,
  ];
  const details = { ...violation, code: "QUORATE_SIMULATION_FAILED", seed } as const;
  return Object.assign(new Error(paragraphs.join("\n\n")), details);
}

function checkOptions(options: unknown): void {
  const given: Readonly<Record<string, unknown>> = Object(options);
  const { seed, broker = false, voters = 3, steps: names = [] } = given;
  if (!Number.isSafeInteger(seed)) throw optionError("`seed` must be a safe integer");
  if (typeof broker !== "boolean") throw optionError("`broker` must be true or false");
  if (![1, 2, 3, 5].some((count) => count === voters)) {
    throw optionError("`voters` must be 1, 2, 3 or 5");
  }
  if (!Array.isArray(names) || names.some((name) => !allSteps.includes(name))) {
    throw optionError(
      `\`steps\` must be an array containing only these names: ${allSteps.join(", ")}`,
    );
  }
}
