// quorate snapshot take|save|backup: snapshots of running nodes.

import { QuorateError } from "@quorate/contracts";
import type { TakenSnapshot } from "@quorate/server/http";
import type { Command } from "commander";
import type { Retention } from "../backups.ts";
import { isStandardOutput, writeOutputFile } from "../output-file.ts";
import { repeatWhileLimited } from "./cluster-calls.ts";
import { type CliIo, fetchOf } from "./io.ts";
import { addClusterOptions, endpointsOf, reportOf, type SharedValues, valuesOf, wholeNumber } from "./options.ts";
import { problemIn, readBody } from "./problem-body.ts";

/** Long enough for a large state. */
const defaultTimeoutMs = 600_000;

/** Returns the command `snapshot`, to which several files add commands. */
export function snapshotGroup(program: Command): Command {
  const known = program.commands.find((command) => command.name() === "snapshot");
  return known ?? program.command("snapshot").description("take, save, restore and inspect snapshots");
}

export function addSnapshotCommands(program: Command, io: CliIo): void {
  const snapshot = snapshotGroup(program);
  addClusterOptions(snapshot.command("take"))
    .description("take a snapshot on every node in --endpoints and shorten its log")
    .action(async (_options: unknown, command: Command) => {
      const values = valuesOf(command);
      // One after the other: each takes disk and time from its node.
      for (const endpoint of endpointsOf(io, values)) {
        const response = await request(io, values, { method: "POST", endpoint });
        const taken = (await response.json()) as TakenSnapshot; // the body of this route
        const { node, index, sizeBytes, firstIndex } = taken;
        const text = `${node}: the state after entry ${index}, ${sizeBytes} bytes; its log begins at entry ${firstIndex}\n`;
        io.stdout(reportOf(command, taken, text));
      }
    });

  addClusterOptions(snapshot.command("save <file>"))
    .description("save the whole state to a file, with every acknowledged write")
    .action(async (file: string, _options: unknown, command: Command) => {
      const { index, from } = await save(io, valuesOf(command), file);
      const text = `${file} holds the state after entry ${index}, from ${from}\n`;
      io[isStandardOutput(file) ? "stderr" : "stdout"](reportOf(command, { file, index, from }, text));
    });

  addClusterOptions(snapshot.command("backup <directory>"))
    .description("save the state to a new file in the directory, verify it, then delete expired backups")
    .option("--keep <count>", "latest backups to keep", wholeNumber(1), 24)
    .option("--keep-daily <days>", "also keep the last backup of so many days (UTC)", wholeNumber(0), 14)
    .action(async (directory: string, retention: Retention, command: Command) => {
      const { backUp } = await import("../backups.ts");
      const made = await backUp(directory, retention, (file) => save(io, valuesOf(command), file));
      const deleted = made.deleted.map((file) => `deleted ${file}\n`).join("");
      io.stdout(reportOf(command, made, `${made.file} holds the state after entry ${made.index}\n${deleted}`));
    });
}

/** Writes the snapshot of the first node that returns one. */
async function save(io: CliIo, values: SharedValues, file: string): Promise<{ index: number; from: string }> {
  const problems: string[] = [];
  for (const endpoint of endpointsOf(io, values)) {
    const response = await request(io, values, { method: "GET", endpoint }).catch((error: unknown) => {
      // Every node would refuse the same token.
      if (
        !(error instanceof QuorateError) ||
        /UNAUTHENTICATED|FORBIDDEN|OPTIONS_INVALID|CERTIFICATE_REFUSED/.test(error.code)
      )
        throw error;
      problems.push(`${error.code}: ${error.message}`);
    });
    if (response === undefined) continue;
    await writeOutputFile(file, completeBody(response), 0o600);
    return { index: Number(response.headers.get("raft-index")), from: endpoint };
  }
  const message = `No node returned a snapshot. ${problems.join(" ")}`;
  const hint = "Check that the nodes are running and that there is a leader.";
  throw new QuorateError({ code: "QUORATE_UNREACHABLE", message, hint });
}

type Target = { readonly method: "GET" | "POST"; readonly endpoint: string };

/** Resolves with a successful response. Both requests are safe to repeat, so no error has an unknown outcome. */
function request(io: CliIo, values: SharedValues, target: Target): Promise<Response> {
  return repeatWhileLimited(() => requestOnce(io, values, target));
}

async function requestOnce(
  io: CliIo,
  { timeoutMs = defaultTimeoutMs }: SharedValues,
  { method, endpoint }: Target,
): Promise<Response> {
  // With `forward`, a follower responds too, which spares the leader.
  const url = `${endpoint.replace(/\/$/, "")}/v1/cluster/snapshot${method === "GET" ? "?forward=true" : ""}`;
  const init = { method, signal: AbortSignal.timeout(timeoutMs) };
  const response = await fetchOf(io)(url, init).catch((cause: unknown) => {
    if (cause instanceof QuorateError) throw cause;
    const hint = "Check that the node is running and that this is its HTTP address. You can safely repeat the command.";
    const message = `${endpoint} did not respond: ${cause instanceof Error ? cause.message : String(cause)}.`;
    throw new QuorateError({ code: "QUORATE_UNREACHABLE", message, hint, retryable: true, cause });
  });
  if (response.status === 200 && response.headers.has("raft-index")) return response;
  const problem = problemIn((await readBody(response)) ?? {}, { endpoint, status: response.status });
  const hint = problem.hint || "Check that the endpoint is the HTTP address of a Quorate node.";
  throw new QuorateError({ ...problem, hint, outcome: "none" });
}

/** Yields the body, and throws at its end if bytes are missing. */
async function* completeBody({ body, headers }: Response): AsyncIterable<Uint8Array> {
  const expectedBytes = Number(headers.get("content-length"));
  let bytes = 0;
  for await (const chunk of body ?? []) {
    bytes += chunk.length;
    yield chunk;
  }
  if (bytes === expectedBytes) return;
  const message = `The snapshot ended after ${bytes} of ${expectedBytes} bytes.`;
  const hint = "Try again: the node may have stopped during the transfer.";
  throw new QuorateError({ code: "QUORATE_ANSWER_INVALID", message, hint, retryable: true });
}
