// Finds calls that leave a file or a socket open. A node repeats each call for months, and fails
// when it has used up its file descriptors.

import { assertThat, eventually, failureOf, range } from "./harness.ts";

const REPETITIONS = 12;

/** The reason why the system cannot count open files. Undefined if it can. */
export const cannotCountFiles: string | undefined = ["linux", "darwin"].includes(
  globalThis.process?.platform,
)
  ? undefined
  : "only Linux and macOS list the open files of a process";

/** Repeats the work, and fails if the number of open files grows with the repetitions. */
export async function assertNoLeak(what: string, work: () => Promise<unknown>): Promise<void> {
  const fs = process.getBuiltinModule("node:fs");
  const countOpen = () => fs.readdirSync("/dev/fd").length;
  // The first call may open a pool of connections, or start a thread.
  await work();
  const before = countOpen();
  for (const _ of range(1, REPETITIONS)) await work();
  const growth = () => countOpen() - before;
  const leak = await failureOf(eventually(() => growth() < REPETITIONS / 2, what));
  assertThat(
    leak === undefined,
    `${what} leaves no file or socket open, but ${REPETITIONS} repetitions left ${growth()}`,
  );
}
