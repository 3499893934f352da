// Runs queries for the CLI's read commands. See docs/tables/reads.md for the options.

import type { ReadFlags, ReadingClient } from "@quorate/cli";
import type { ClientReadOptions } from "@quorate/client";
import type { ServiceState } from "../state/service-state.ts";
import type { Context } from "./arguments.ts";

export type Client = ReadingClient<ServiceState>;

/**
 * Runs a query and resolves to its result, along with the log position it was read at and the
 * consistency level that the node actually used.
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
