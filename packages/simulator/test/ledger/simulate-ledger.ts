// One run of the ledger: the real call layer with three releases, under faults.
import assert from "node:assert/strict";
import { type ApplicationFaultChoice, simulateApplication, type Stall } from "../../src/index.ts";
import { audit } from "./audit.ts";
import { Callers } from "./callers.ts";
import { Records } from "./records.ts";
import { releases } from "./releases.ts";

/**
 * Faults that leave the cluster enough time to commit, but often make a batch's outcome unknown.
 */
const aroundTheLayer: ApplicationFaultChoice = {
  rejectedProposal: 0.04,
  timedOutProposal: 0.02,
  stalledProposal: 0.04,
  timedOutCommand: 0.1,
  slowCommand: 0.3,
  clockJump: 30,
  clockDrift: 0.05,
  duplicate: 0.1,
  replay: 0.05,
  delay: 0.05,
  loss: 0.03,
  transfer: 40,
  isolate: 20,
  pause: 10,
  upgrade: 40,
  crashMidTurn: 10,
  slowFlush: 0.1,
};

type Variant = {
  readonly forwardsClients?: boolean;
  readonly faults?: ApplicationFaultChoice;
  readonly stall?: Stall;
};

/** Rejects with a `SimulationFailure` if a property does not hold. */
export async function simulateLedger(seed: number, variant: Variant = {}) {
  const { forwardsClients = false, stall = false } = variant;
  const faults =
    variant.faults ??
    (["swarm", aroundTheLayer, "all", aroundTheLayer] as const)[seed % 4] ??
    "all";
  const records = new Records();
  // The divisors have no common factor, so all combinations occur.
  const keysLast = seed % 5 < 3;
  const keyWindowMs = keysLast ? 600_000 : 300;
  const result = await simulateApplication({
    seed,
    releases,
    main: new Callers(records, { keyWindowMs, forwardsClients }).main,
    nodes: [3, 3, 2, 3, 5, 3, 1][seed % 7] ?? 3,
    durationMs: 5000,
    faults,
    stall,
    // Small entries split batches into parts. The small window makes Raft reject some of them.
    limits: { maxCommandBytes: 2000, ...(seed % 3 === 0 && { maxUncommittedBytes: 10_000 }) },
    stateLimits: {
      feedBytes: 2000,
      keyWindowMs,
      ...(!keysLast && { sessionTimeoutMs: 1000 }),
      ...(seed % 11 === 0 && { maxInFlight: 8 }),
      ...(seed % 13 === 0 && !keysLast && { maxResultBytes: 20_000 }),
    },
    onCommandFailed: () => records.count("thrown"),
    settle: {
      async check({ node, sleep }) {
        await sleep(1500);
        assert.equal(await node.read.ledger.leases(), 0, "a lease has not expired");
        audit(records, await node.read.ledger.journal());
      },
    },
  });
  // The ledger's commands never hang by themselves, and a call is only rejected as poison after it
  // times out twice. Each rejected call must therefore be explained by two injected timeouts.
  const poisoned = new Set(records.poisoned.values());
  if (2 * poisoned.size > result.faults.timedOutCommand) {
    const finding = `writes ${[...poisoned].join(", ")} were rejected as poison`;
    throw Object.assign(new Error(`seed ${seed}: ${finding}`), { property: "no poison", finding });
  }
  return { ...result, counts: records.counts };
}
