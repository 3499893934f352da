// Runs the command line without a process: arguments in, exit code and both outputs out.

import { encodeRequest } from "@quorate/client/protocol";
import { sampleService } from "@quorate/server/fixtures";
import type { State } from "@quorate/state";
import type { CliOptions } from "../../src/cli-options.ts";
import type { CliIo } from "../../src/program/cli.ts";
import { runCommand } from "../../src/program/program.ts";
import { adapters } from "./adapters.ts";
import { addSampleCommands } from "./sample-commands.ts";

/** How a command ended. */
export type Run = { readonly exitCode: number; readonly stdout: string; readonly stderr: string };

/** Nodes by host and port. An endpoint that is not listed rejects connections. */
export type Nodes = Readonly<
  Record<string, { handle(request: Request): Response | Promise<Response> }>
>;

export const sampleProgram = {
  ...sampleService,
  name: "quorate",
  adapters,
  commands: addSampleCommands,
};

/** Runs a command of the sample program. `QUORATE_ENDPOINTS` lists the nodes. */
export function run(
  argv: readonly string[],
  nodes: Nodes,
  overrides: Partial<CliIo> = {},
): Promise<Run> {
  return runProgram(sampleProgram, argv, { ...reaching(nodes), ...overrides });
}

/** Runs a command of any program. */
export async function runProgram<S extends State>(
  program: CliOptions<S>,
  argv: readonly string[],
  overrides: Partial<CliIo> = {},
): Promise<Run> {
  let stdout = "";
  let stderr = "";
  const io: CliIo = {
    stdout(text) {
      stdout += text;
    },
    stderr(text) {
      stderr += text;
    },
    env: {},
    isTerminal: false,
    startNode: () => Promise.resolve(0),
    ...overrides,
  };
  const exitCode = await runCommand(argv, io, program);
  return { exitCode, stdout, stderr };
}

/** Returns the variables and the `fetch` with which a command reaches these nodes. */
export function reaching(nodes: Nodes): Required<Pick<CliIo, "env" | "fetch">> {
  return {
    env: { QUORATE_ENDPOINTS: Object.keys(nodes).join(",") },
    async fetch(url, init) {
      const node = nodes[new URL(url).host];
      if (node === undefined) {
        throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
      }
      return node.handle(new Request(url, init));
    },
  };
}

/** Returns true for a request of @quorate/client that calls a command of the state. */
export function isCall({ body }: RequestInit): boolean {
  const { kind } = encodeRequest({ type: "write", request: new Uint8Array() });
  return body instanceof Uint8Array && body[0] === kind;
}
