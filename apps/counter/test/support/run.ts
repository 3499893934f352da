// Runs the command line without a process: arguments in, exit code and both outputs out.

import { encodeRequest } from "@quorate/client/protocol";
import { program } from "../../src/main.ts";
import { type Nodes, reaching, type Run, runProgram } from "@quorate/cli/test/support/run.ts";
import type { CliIo } from "@quorate/cli/src/program/cli.ts";
import { FakeService } from "../http/fake-node.ts";

export type { Run };

/** Runs a command of `quorate`. `QUORATE_ENDPOINTS` lists the nodes. */
export function run(
  argv: readonly string[],
  nodes: Nodes,
  overrides: Partial<CliIo> = {},
): Promise<Run> {
  return runProgram({ ...program, version: "9.9.9" }, argv, { ...reaching(nodes), ...overrides });
}

/** One node that leads, at the address that it advertises. */
export function oneNode(): { readonly service: FakeService; readonly nodes: Nodes } {
  const service = new FakeService();
  return { service, nodes: { "127.0.0.1:8101": service } };
}

/** Returns true for a request of @quorate/client that calls a command of the state. */
export function isCall({ body }: RequestInit): boolean {
  const { kind } = encodeRequest({ type: "write", request: new Uint8Array() });
  return body instanceof Uint8Array && body[0] === kind;
}
