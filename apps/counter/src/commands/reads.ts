// The options with which a command selects the consistency of its read. READS.md explains them.

import { type ReadingClient, UsageError, wholeNumber } from "@quorate/cli";
import type { ClientReadOptions } from "@quorate/client";
import { consistencies, needsLeader } from "@quorate/contracts/internal";
import { type Command, Option } from "commander";
import type { ServiceState } from "../state/service-state.ts";
import type { Context } from "./arguments.ts";

export type ReadFlags = Pick<
  ClientReadOptions,
  "consistency" | "maxAgeMs" | "minIndex" | "forward"
>;

export type Client = ReadingClient<ServiceState>;

export function addReadOptions(command: Command): Command {
  const consistency = new Option(
    "--consistency <level>",
    "consistency of the read (default: linearizable)",
  );
  return command
    .addOption(consistency.choices(consistencies))
    .option(
      "--max-age-ms <ms>",
      "maximum age of the value; only with --consistency stale",
      wholeNumber(1, { to: 2 ** 31 - 1 }),
    )
    .option(
      "--min-index <index>",
      "minimum log index of the state, such as the index of your last write",
      wholeNumber(0),
    )
    .option("--forward", "let a follower answer; not with --consistency stale");
}

/** Throws `UsageError` for flags that exclude each other. */
export function checkReadFlags(flags: ReadFlags): void {
  const { consistency = "linearizable", maxAgeMs, forward } = flags;
  if (maxAgeMs !== undefined && needsLeader[consistency]) {
    throw new UsageError("--max-age-ms is only for stale reads", "Add --consistency stale.");
  }
  if (forward && !needsLeader[consistency]) {
    const hint = "Remove it: any node answers stale reads.";
    throw new UsageError("--forward is not for stale reads", hint);
  }
}

/** Runs one query. Resolves with its answer, and with the position of the state in the log. */
export async function read<Answer>(
  cli: Context,
  flags: ReadFlags,
  query: (queries: Client["read"], options: ClientReadOptions) => Promise<Answer>,
) {
  checkReadFlags(flags);
  await using client = cli.connect();
  const answer = await query(client.read, flags);
  const { consistency = "linearizable" } = flags;
  return { answer, index: client.lastIndex, term: client.lastTerm, consistency };
}
