// quorate tls rotate: takes each step of the rotation when all members have loaded the previous one.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import { type RotationStep, rotationSteps } from "../tls/rotate.ts";
import { askCluster, askNode } from "./cluster-calls.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { membersIn } from "./member-wait.ts";
import { endpointsOf, type SharedValues } from "./options.ts";

export type RotateValues = SharedValues & {
  readonly directory: string;
  readonly validDays: number;
  readonly copy?: string;
  readonly until?: string;
};

/** Kubernetes needs up to two minutes to update the files of a secret. */
const DEFAULT_TIMEOUT_MS = 300_000;
const ANSWER_WITHIN_MS = 2000;
const POLL_MS = 200;

/** Resolves with the number of steps that all members have loaded. Rejects with `QUORATE_MEMBER_BEHIND`. */
export async function rotateAuthority(io: CliIo, values: RotateValues): Promise<number> {
  endpointsOf(io, values);
  let steps = 0;
  for await (const step of rotationSteps(values.directory, values.validDays)) {
    await step.write();
    if (values.copy !== undefined) await runCopy(values.copy);
    await waitUntilLoaded(io, values, step);
    steps += 1;
    io.stderr(`Step ${steps} of 3: every member ${step.result}.\n`);
    if (String(steps) === values.until) break;
  }
  return steps;
}

async function runCopy(command: string): Promise<void> {
  // Its output goes to standard error, so that standard output stays valid JSON.
  const [code, signal] = await once(spawn(command, { shell: true, stdio: ["inherit", 2, 2] }), "exit");
  if (code === 0) return;
  throw new UsageError(`the command of --copy ended with ${signal ?? code}`, "Correct it, and run this command again.");
}

async function waitUntilLoaded(io: CliIo, values: SharedValues, step: RotationStep): Promise<void> {
  const { timeoutMs = DEFAULT_TIMEOUT_MS } = values;
  const deadlineMs = performance.now() + timeoutMs;
  for (let printed = ""; ; await pause(POLL_MS)) {
    const { body } = await askCluster(io, values, { method: "GET", path: "/v1/cluster/members" });
    const obstacles = (await Promise.all(membersIn(body).map((member) => obstacleOf(io, member, step))))
      .flat()
      .join(" ");
    if (obstacles === "") return;
    if (performance.now() >= deadlineMs) {
      throw new QuorateError({
        code: "QUORATE_MEMBER_BEHIND",
        message: `Not every member ${step.result} after ${timeoutMs} ms. ${obstacles}`,
        hint: "The cluster keeps working. Check that each node runs and gets the files of the folder, then run this command again.",
      });
    }
    if (io.isTerminal && obstacles !== printed) io.stderr(`waiting: ${obstacles}\n`);
    printed = obstacles;
  }
}

async function obstacleOf(
  io: CliIo,
  { id, http }: { readonly id: string; readonly http: string | null },
  step: RotationStep,
): Promise<readonly string[]> {
  try {
    const request = { method: "GET", path: "/v1/status" } as const;
    const { body } = await askNode({ io, request, endpoint: http ?? "", timeoutMs: ANSWER_WITHIN_MS });
    const { certificates = {} } = body as NodeStatus; // the body of every node's status
    return step.isLoadedBy(Object.values(certificates)) ? [] : [`${id} has not loaded the files.`];
  } catch (error) {
    if (error instanceof QuorateError) return [`${id}: ${error.message}`];
    throw error;
  }
}
