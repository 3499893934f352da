// Runs the query of a command that reads. docs/tables/reads.md explains the options.

import type { ReadFlags, ReadingClient } from "@quorate/cli";
import type { ClientReadOptions } from "@quorate/client";
import type { ServiceState } from "../state/service-state.ts";
import type { Context } from "./arguments.ts";

export type Client = ReadingClient<ServiceState>;

/**
 * Runs one query. Resolves with its result, the position of the state in the log, and the level
 * that the node has used.
 */
export async function read<Result>(
  cli: Context,
  flags: ReadFlags,
  query: (queries: Client["read"], options: ClientReadOptions) => Promise<Result>,
) {
  await using client = cli.connect();
  let { consistency } = flags;
  const onResult: ClientReadOptions["onResult"] = (reported) => {
    consistency = reported.consistency;
  };
  const result = await query(client.read, { ...flags, onResult });
  return { result, index: client.lastIndex, term: client.lastTerm, consistency };
}
