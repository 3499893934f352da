// Runs programs in the background for the duration of a test.

import { provideProgram } from "@quorate/testkit/debian-package";
import { type Command, start } from "@quorate/testkit/processes";
import { onTestFailed, onTestFinished } from "vitest";

const HAPROXY = { program: "haproxy", path: "usr/sbin/haproxy", packages: ["haproxy"] };

/** Runs a program until the test ends, and prints its output if the test fails. */
export function startForTest(command: Command, env: NodeJS.ProcessEnv = {}): void {
  const started = start(command, { env });
  onTestFinished(() => started[Symbol.asyncDispose]());
  onTestFailed(async () => console.error((await started.ended).output));
}

/** Starts HAProxy, downloading it if necessary. Doesn't wait for it to start listening. */
export async function startHaproxy(configFile: string): Promise<void> {
  const { path, libraries } = await provideProgram(HAPROXY);
  startForTest([path, "-f", configFile], { LD_LIBRARY_PATH: libraries });
}
