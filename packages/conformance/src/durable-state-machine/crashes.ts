// Tests a durable state machine by simulating a power failure before each disk operation and
// between each pair of calls.

import { messageOf } from "@quorate/contracts";
import { assertThat, inFlight } from "../harness.ts";
import {
  type DurableSession,
  LAST_STAGE,
  positionOf,
  receive,
  storeOf,
  type Transfer,
} from "./session.ts";

/** The stage of the snapshot that the state machine receives from the leader. */
const RECEIVED_STAGE = 4;

/**
 * Simulates a process that crashes after a given number of steps, and tracks which stages might
 * have reached the disk.
 */
class Life {
  /** The latest stage that the state machine acknowledged as durable. */
  durableStage = 0;
  /** The latest stage that the state machine started to persist. */
  begunStage = 0;
  #stepsLeft: number;

  constructor(steps: number) {
    this.#stepsLeft = steps;
  }

  get hasCrashed(): boolean {
    return this.#stepsLeft < 0;
  }

  readonly step = (): void => {
    this.#stepsLeft -= 1;
    if (this.hasCrashed) throw new Error("simulated crash");
  };

  async makeDurable<Value>(stage: number, work: () => Promise<Value>): Promise<Value> {
    this.step();
    this.begunStage = stage;
    const value = await work();
    if (!this.hasCrashed) this.durableStage = stage;
    return value;
  }
}

/**
 * Runs the scenario repeatedly, crashing one step later each time, and checks that the state
 * machine always recovers.
 */
export async function crashAtEveryStep(session: DurableSession): Promise<void> {
  const transfer = await session.transferOf(RECEIVED_STAGE);
  for (let steps = 0; ; steps += 1) {
    const location = await session.setup.newLocation();
    const life = new Life(steps);
    try {
      await live(session, { location, life, transfer });
    } catch (error) {
      if (!life.hasCrashed) throw error;
    }
    if (!life.hasCrashed) return;
    await session.setup.losePower?.(location);
    await checkRecovery(session, location, life).catch((cause: unknown) => {
      throw new Error(`after a crash at step ${steps}: ${messageOf(cause)}`, { cause });
    });
  }
}

/**
 * Runs the crash scenario: apply commands, persist while applying more, restart, receive and
 * install a snapshot, and persist again.
 */
async function live(
  session: DurableSession,
  { location, life, transfer }: { location: unknown; life: Life; transfer: Transfer },
): Promise<void> {
  const { machine: first } = await session.start(location, life.step);
  await session.apply(first, { from: 0, to: 1 });
  const persisted = inFlight(life.makeDurable(1, () => first.persist(positionOf(1))));
  try {
    if (first.zeroCopy !== true) await persisted;
    await session.apply(first, { from: 1, to: 2 });
  } finally {
    await persisted;
  }
  life.step();
  await storeOf(first).close();

  const { machine } = await session.start(location, life.step);
  await session.apply(machine, { from: 1, to: 3 });
  const received = await life.makeDurable(RECEIVED_STAGE, () => receive(machine, transfer));
  life.step();
  await machine.install(received);
  life.step();
  await session.apply(machine, { from: RECEIVED_STAGE, to: 5 });
  await life.makeDurable(5, () => machine.persist(positionOf(5)));
  life.step();
}

/**
 * Asserts that the state machine recovers to a durable position, and that it can still apply
 * commands, persist them and restart.
 */
async function checkRecovery(
  session: DurableSession,
  location: unknown,
  life: Life,
): Promise<void> {
  const { machine, stage } = await session.start(location);
  assertThat(
    stage === life.durableStage || stage === life.begunStage,
    `the state machine recovers the durable state from batch ${life.durableStage}, but it ` +
      `recovered to batch ${stage}`,
  );
  await session.apply(machine, { from: stage, to: LAST_STAGE });
  await machine.persist(positionOf(LAST_STAGE));
  await storeOf(machine).close();
  const restarted = await session.start(location);
  assertThat(
    restarted.stage === LAST_STAGE,
    "a second restart loads the most recently persisted position",
  );
  await storeOf(restarted.machine).close();
}
