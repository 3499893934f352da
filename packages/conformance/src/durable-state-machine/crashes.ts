// Simulates a loss of power before each disk operation of a durable state machine, and between any
// two calls.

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

/** The stage of the snapshot that the machine receives. */
const RECEIVED_STAGE = 4;

/** A process that crashes after a given number of steps. It records which stages may be on disk. */
class Life {
  /** The last stage that was reported as durable. */
  durableStage = 0;
  /** The last stage that the process began to make durable. */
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
 * Runs the same scenario once for each of its steps, crashes at that step, and checks the restart.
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
 * The scenario: apply, persist during further applies, restart, receive and install a snapshot, and
 * persist again.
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
 * Fails unless the machine starts at a durable position, and can then apply, persist and restart.
 */
async function checkRecovery(
  session: DurableSession,
  location: unknown,
  life: Life,
): Promise<void> {
  const { machine, stage } = await session.start(location);
  assertThat(
    stage === life.durableStage || stage === life.begunStage,
    `the state after batch ${life.durableStage} is durable, but it starts after batch ${stage}`,
  );
  await session.apply(machine, { from: stage, to: LAST_STAGE });
  await machine.persist(positionOf(LAST_STAGE));
  await storeOf(machine).close();
  const restarted = await session.start(location);
  assertThat(restarted.stage === LAST_STAGE, "the next start finds the latest position");
  await storeOf(restarted.machine).close();
}
