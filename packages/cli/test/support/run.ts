// Runs the command line without a process: arguments in, exit code and both outputs out.

import { locks } from "@quorate/locks";
import type { CliIo } from "../../src/program/cli.ts";
import { runCommand } from "../../src/program/program.ts";

/** How a command ended. */
export type Run = { readonly exitCode: number; readonly stdout: string; readonly stderr: string };

/** Answers the HTTP requests of one node. */
type Node = { handle(request: Request): Response | Promise<Response> };

/** Runs one command. `nodes` are by host and port; other endpoints refuse connections. */
export async function run(
  argv: readonly string[],
  nodes: Readonly<Record<string, Node>>,
  overrides: Partial<CliIo> = {},
): Promise<Run> {
  let stdout = "";
  let stderr = "";
  const io: CliIo = {
    stdout: (text) => {
      stdout += text;
    },
    stderr: (text) => {
      stderr += text;
    },
    env: { QUORATE_ENDPOINTS: Object.keys(nodes).join(",") },
    isTerminal: false,
    fetch: async (url, init) => {
      const node = nodes[new URL(url).host];
      if (node === undefined) {
        throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
      }
      return node.handle(new Request(url, init));
    },
    startNode: () => Promise.resolve(0),
    ...overrides,
  };
  const exitCode = await runCommand(argv, io, {
    name: "quorate",
    version: "9.9.9",
    state: { locks: locks.state },
  });
  return { exitCode, stdout, stderr };
}
