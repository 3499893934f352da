// Runs the command line without a process: arguments in, exit code and both outputs out.

import { encodeRequest } from "@quorate/client/internal";
import { program } from "../../src/main.ts";
import { runCommand } from "@quorate/cli/src/program/program.ts";
import type { CliIo } from "@quorate/cli/src/program/cli.ts";
import { FakeService } from "../http/fake-node.ts";

/** How a command ended. */
export type Run = { readonly exitCode: number; readonly stdout: string; readonly stderr: string };

/** Nodes by host and port; an endpoint that is not listed refuses connections. */
export type Nodes = Readonly<Record<string, FakeService>>;

/** Runs one command against these nodes; QUORATE_ENDPOINTS names all of them. */
export async function run(
  argv: readonly string[],
  nodes: Nodes,
  overrides: Partial<CliIo> = {},
): Promise<Run> {
  let stdout = "";
  let stderr = "";
  const exitCode = await runCommand(
    argv,
    {
      stdout: (text) => {
        stdout += text;
      },
      stderr: (text) => {
        stderr += text;
      },
      env: { QUORATE_ENDPOINTS: Object.keys(nodes).join(",") },
      isTerminal: false,
      fetch: async (url, init) => {
        const service = nodes[new URL(url).host];
        if (service === undefined)
          throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
        return service.handle(new Request(url, init));
      },
      startNode: () => Promise.resolve(0),
      ...overrides,
    },
    { ...program, version: "9.9.9" },
  );
  return { exitCode, stdout, stderr };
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
