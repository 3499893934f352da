// Runs the command line without a process: arguments in, exit code and both outputs out.

import { type CliIo, type Nodes, reaching, type Run, runProgram } from "@quorate/cli/fixtures";
import { program } from "../../src/main.ts";
import { FakeService } from "./fake-service.ts";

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
