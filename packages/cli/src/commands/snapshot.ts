// The commands `backup`, `snapshot take` and `save`, which work with running nodes. The commands
// `restore` and `snapshot inspect` work with files, and are in `restore.ts` and `disk.ts`.

import { fullCodeOf, QuorateError, reasonOf } from "@quorate/contracts";
import type { TakenSnapshot } from "@quorate/server/http";
import type { Command } from "commander";
import type { Backup, Retention } from "../files/backups.ts";
import { isStandardOutput, writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { addClusterOptions, wholeNumber } from "../program/options.ts";
import { describeCause } from "../cluster/http.ts";
import { openResponse } from "../cluster/requests.ts";

const SNAPSHOT_PATH = "/v1/cluster/snapshot";
/** Long enough for a large state. */
const DEFAULT_TIMEOUT_MS = 600_000;
/** After these errors no further node is asked, because each would reject the same credentials. */
const credentialCodes = /(UNAUTHENTICATED|FORBIDDEN|OPTIONS_INVALID|certificateRejected)$/;

export function addSnapshotCommands(cli: Cli, snapshot: Command): void {
  addClusterOptions(snapshot.command("take"))
    .description("take a snapshot on every node in --endpoints and shorten its log")
    .action(async () => {
      const timeoutMs = cli.timeoutMs(DEFAULT_TIMEOUT_MS);
      // One node at a time, because a snapshot slows its node down.
      for (const endpoint of cli.endpoints()) {
        const response = await openResponse(
          cli,
          { method: "POST", endpoint, path: SNAPSHOT_PATH, timeoutMs },
          "raft-index",
        );
        // This route responds with the snapshot that it has taken.
        const taken = (await response.json()) as TakenSnapshot;
        const { node, index, sizeBytes, firstIndex } = taken;
        const text =
          `${node}: the state after entry ${index}, ${sizeBytes} bytes; ` +
          `its log begins at entry ${firstIndex}\n`;
        cli.report(taken, text);
      }
    });

  addClusterOptions(snapshot.command("save <file>"))
    .description("save the whole state to a file, with every acknowledged write")
    .option("--stale", "save what one node has, even without a leader; writes may be missing")
    .action(async (file: string, { stale }: { readonly stale?: true }) => {
      const saved = await save(cli, file, stale ? "consistency=stale" : undefined);
      const text = `${describeSaved({ file, ...saved })}, from ${saved.from}\n`;
      cli.report({ file, ...saved }, text, isStandardOutput(file) ? "stderr" : "stdout");
    });

  addClusterOptions(cli.program.command("backup"))
    .argument("<directory>")
    .description(
      "save the state to a new file in the directory, verify it, then delete expired backups",
    )
    .option("--keep <count>", "latest backups to keep", wholeNumber(1), 24)
    .option(
      "--keep-daily <days>",
      "also keep the last backup of this many days (UTC)",
      wholeNumber(0),
      14,
    )
    .action(async (directory: string, retention: Retention) => {
      const { backUp } = await import("../files/backups.ts");
      const made = await backUp(directory, retention, (file) => save(cli, file));
      const deleted = made.deleted.map((file) => `deleted ${file}\n`).join("");
      cli.report(made, `${describeSaved(made)}\n${deleted}`);
      for (const file of made.namesakes) {
        cli.io.stderr(
          `Warning: ${file} is of another cluster with this name, whose backups never expire. ` +
            "If you did not replace that cluster, its data was lost: restore this file.\n",
        );
      }
    });
}

function describeSaved({ file, clusterId, index }: Pick<Backup, "file" | "clusterId" | "index">) {
  return `${file} holds the state after entry ${index} of cluster ${clusterId}`;
}

/** Writes the snapshot of the first node that returns one. */
async function save(
  cli: Cli,
  file: string,
  query = "forward=true",
): Promise<{ clusterId: string; index: number; from: string }> {
  // With `forward`, a follower responds too, which spares the leader.
  const request = {
    path: `${SNAPSHOT_PATH}?${query}`,
    timeoutMs: cli.timeoutMs(DEFAULT_TIMEOUT_MS),
  };
  const problems: QuorateError[] = [];
  for (const endpoint of cli.endpoints()) {
    let response: Response;
    try {
      response = await openResponse(cli, { ...request, endpoint }, "raft-index");
    } catch (error) {
      if (!(error instanceof QuorateError) || credentialCodes.test(fullCodeOf(error))) throw error;
      problems.push(error);
      continue;
    }
    await writeOutputFile(file, completeBody(response), 0o600);
    const { headers } = response;
    const clusterId = headers.get("raft-cluster-id") ?? "unknown";
    return { clusterId, index: Number(headers.get("raft-index")), from: endpoint };
  }
  const reasons = problems.map(({ code, message }) => `${code}: ${message}`);
  const message = `No node returned a snapshot. ${reasons.join(" ")}`;
  // The error of a node, such as a missing leader, explains more than an endpoint that is down.
  const reported = problems.find(({ code }) => code !== "QUORATE_UNREACHABLE");
  const hint =
    "Check that the nodes are running and that there is a leader. " +
    "Without a leader, quorate snapshot save FILE --stale saves what one node has.";
  throw new QuorateError({
    code: reported?.code ?? "QUORATE_UNREACHABLE",
    reason: reasonOf(reported),
    message,
    hint,
  });
}

/** Yields the body, and throws at its end if bytes are missing. */
async function* completeBody({ body, headers }: Response): AsyncIterable<Uint8Array> {
  const expectedBytes = Number(headers.get("content-length"));
  let bytes = 0;
  let reason = "";
  try {
    for await (const chunk of body ?? []) {
      bytes += chunk.length;
      yield chunk;
    }
    if (bytes === expectedBytes) return;
  } catch (error) {
    reason = ` (${describeCause(error)})`;
  }
  const message = `The snapshot ended after ${bytes} of ${expectedBytes} bytes${reason}.`;
  const hint = "Try again: the node may have stopped during the transfer.";
  throw new QuorateError({ code: "QUORATE_RESPONSE_INVALID", message, hint, retryable: true });
}
