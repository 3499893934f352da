// Detects calls that leak a file or socket. Nodes run for months, so even a small leak will
// eventually exhaust their file descriptors.

import { assertThat, eventually, failureOf, range } from "./harness.ts";

const REPETITIONS = 12;

/** Explains why open files can't be counted on this platform. Undefined if they can. */
export const cannotCountFiles: string | undefined = ["linux", "darwin"].includes(
  globalThis.process?.platform,
)
  ? undefined
  : "open files can only be counted on Linux and macOS";

/** Runs `work` repeatedly and asserts that the number of open files doesn't keep growing. */
export async function assertNoLeak(what: string, work: () => Promise<unknown>): Promise<void> {
  const fs = process.getBuiltinModule("node:fs");
  const countOpen = () => fs.readdirSync("/dev/fd").length;
  // Warm up before counting, because the first call may open a connection pool or start a thread.
  await work();
  const before = countOpen();
  for (const _ of range(1, REPETITIONS)) await work();
  const growth = () => countOpen() - before;
  const leak = await failureOf(eventually(() => growth() < REPETITIONS / 2, what));
  assertThat(
    leak === undefined,
    `${what} doesn't leak files or sockets, but ${growth()} were left open after ` +
      `${REPETITIONS} repetitions`,
  );
}
