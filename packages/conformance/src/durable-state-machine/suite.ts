// The conformance suite for state machines that persist their own state. It calls them in the same
// way a node would.

import { crc32 } from "@quorate/contracts/adapter-kit";
import { CHILD_GROUP, declareKillLaws } from "../child/laws.ts";
import {
  assertCode,
  assertEqual,
  assertRejects,
  type Check,
  declareSuite,
  failureOf,
  forEachSeed,
  inFlight,
  SeededRandom,
  type Suite,
  type TestFramework,
} from "../harness.ts";
import { crashAtEveryStep } from "./crashes.ts";
import { KILLED_STAGES, machineScripts, openMachine } from "./kills.ts";
import {
  DurableSession,
  type DurableStateMachineConformance,
  LAST_STAGE,
  positionOf,
  receive,
  type Setup,
  stageOf,
  storeOf,
} from "./session.ts";

/**
 * Registers the tests that every `DurableStateMachine` with `snapshots` must pass. Each time a test
 * starts a state machine, it checks that the state exactly matches the loaded log position. Some
 * tests run the state machine in a child process so that they can kill it and inject disk failures.
 *
 * @example
 * durableStateMachineConformance({ describe, test, after }, {
 *   name: "my state machine",
 *   newLocation: () => mkdtemp(join(tmpdir(), "my-machine-")),
 *   open: openMachine,
 *   module: new URL("open.js", import.meta.url), // exports `openMachine`
 *   command: (random) => encode({ key: Math.floor(random() * 2) }),
 *   queries: [{ key: 0 }, { key: 1 }],
 * });
 */
export function durableStateMachineConformance<Location, Query>(
  framework: TestFramework,
  options: DurableStateMachineConformance<Location, Query>,
): void {
  const inSession = (check: Check<DurableSession>) =>
    forEachSeed({ seed: options.seed ?? 1, runs: options.runs ?? 10 }, async (random) => {
      const session = new DurableSession(options, random);
      try {
        await session.prepare();
        await check(session);
      } finally {
        await session.close();
      }
    });
  declareSuite(framework, { port: "durable state machine", options, inSession }, (suite) => {
    declarePersisting(suite);
    declareTransfers(suite);
    suite.group(CHILD_GROUP, () => declareKills(suite));
    const noPowerLoss = "simulating a power failure requires the `losePower` option";
    const powerLaw = suite.lawUnless(options.losePower === undefined ? noPowerLoss : undefined);
    powerLaw(
      "recovers either the old or the new durable state after a crash at any step",
      crashAtEveryStep,
    );
  });
}

function declareKills(suite: Suite<Setup, DurableSession>): void {
  const { options } = suite;
  declareKillLaws(suite, {
    port: "durable state machine",
    setup: options,
    simulatesPowerLoss: options.losePower !== undefined,
    start: async (location) => openMachine(options.open(location, () => {})),
    async scripts() {
      const random = new SeededRandom(options.seed ?? 1);
      const session = new DurableSession(options, random, KILLED_STAGES);
      try {
        await session.prepare();
        return await machineScripts(session);
      } finally {
        await session.close();
      }
    },
    describe: ({ type, stage }) => `${type} up to batch ${stage}`,
    isDurable: ({ type }) => type !== "apply",
  });
}

function declarePersisting({ law }: Suite<Setup, DurableSession>): void {
  law("results and state don't depend on how commands are batched", async (session) => {
    session.assertStage(
      await session.machineAt(LAST_STAGE),
      LAST_STAGE,
      "after applying commands in batches",
    );
  });

  law("restarts with an empty state if nothing was persisted", async (session) => {
    const location = await session.setup.newLocation();
    await storeOf(await session.machineAt(2, location)).close();
    await assertRestartsAt(session, location, 0);
  });

  law(
    "persist() stores the state as of the call, even if more commands are applied meanwhile",
    async (session) => {
      const location = await session.setup.newLocation();
      const machine = await session.machineAt(2, location);
      const persisted = inFlight(machine.persist(positionOf(2)));
      // A node only applies commands during `persist` if the state machine opts in with `zeroCopy`.
      if (machine.zeroCopy !== true) await persisted;
      await session.apply(machine, { from: 2, to: 4 });
      assertEqual(stageOf(await persisted), 2, "the number of batches in the persisted state");
      session.assertStage(machine, 4, "after `persist`");
      await storeOf(machine).close();
      await assertRestartsAt(session, location, 2);
    },
  );

  law(
    "an open snapshot isn't affected by later calls to apply() and persist()",
    async (session) => {
      const leader = await session.machineAt(2);
      await leader.persist(positionOf(2));
      await session.apply(leader, { from: 2, to: 3 });
      const reader = await storeOf(leader).openLatest();
      await session.apply(leader, { from: 3, to: 4 });
      await leader.persist(positionOf(4));
      const follower = await session.machineAt(0);
      await follower.install(await receive(follower, await session.read(reader)));
      session.assertStage(follower, 2, "on the follower");
    },
  );
}

function declareTransfers({ law }: Suite<Setup, DurableSession>): void {
  law(
    "install() replaces the entire state, and the snapshot can be sent on to another node",
    async (session) => {
      const machine = await session.machineAt(2);
      await machine.install(await receive(machine, await session.transferOf(4)));
      session.assertStage(machine, 4, "after `install`");
      await session.apply(machine, { from: 4, to: LAST_STAGE });
      const next = await session.machineAt(1);
      const transfer = await session.read(await storeOf(machine).openLatest());
      await next.install(await receive(next, transfer));
      session.assertStage(next, 4, "on the second follower");
    },
  );

  law("a received snapshot has no effect until it's installed", async (session) => {
    const location = await session.setup.newLocation();
    const machine = await session.machineAt(1, location);
    await receive(machine, await session.transferOf(3));
    session.assertStage(machine, 1, "before `install`");
    await session.apply(machine, { from: 1, to: 5 });
    await machine.persist(positionOf(5));
    await storeOf(machine).close();
    await assertRestartsAt(session, location, 5);
  });

  law("persist() never overwrites a newer snapshot received from the leader", async (session) => {
    const location = await session.setup.newLocation();
    const machine = await session.machineAt(1, location);
    const transfer = await session.transferOf(4);
    const overtaken = failureOf(machine.persist(positionOf(1)));
    const received = await receive(machine, transfer);
    if (machine.zeroCopy !== true) await overtaken;
    await machine.install(received);
    const failure = await overtaken;
    if (failure !== undefined) assertCode(failure.reason, "QUORATE_SNAPSHOT_STALE", "persist");
    await receive(machine, await session.transferOf(LAST_STAGE));
    await session.apply(machine, { from: 4, to: 5 });
    await assertRejects(machine.persist(positionOf(5)), "QUORATE_SNAPSHOT_STALE", "persist");
    await storeOf(machine).close();
    await assertRestartsAt(session, location, LAST_STAGE);
  });

  law("rejects a corrupted snapshot transfer without changing the state", async (session) => {
    const location = await session.setup.newLocation();
    const machine = await session.machineAt(1, location);
    await machine.persist(positionOf(1));
    const { position, content } = await session.transferOf(3);
    const writer = await storeOf(machine).create(position);
    await writer.write(content);
    const expected = { sizeBytes: content.byteLength, checksum: (crc32(content) ^ 1) >>> 0 };
    await assertRejects(writer.commit(expected), "QUORATE_SNAPSHOT_CORRUPT", "commit");
    session.assertStage(machine, 1, "after the failed transfer");
    await storeOf(machine).close();
    await assertRestartsAt(session, location, 1);
  });
}

async function assertRestartsAt(session: DurableSession, location: unknown, stage: number) {
  const restarted = await session.start(location);
  assertEqual(restarted.stage, stage, "the number of batches in the loaded state");
}
