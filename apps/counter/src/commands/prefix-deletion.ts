// Implements the `delete-prefix` command, which works the same way for counters and registers.

import { quoteName, UsageError, wholeNumber, type WriteResult } from "@quorate/cli";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { maxPageEntries, type Page, type PageRequest } from "@quorate/state";
import type { Command } from "commander";
import type { Deletion, DeletionRequest } from "../state/prefix-deletion.ts";
import type { Context } from "./arguments.ts";
import { allEntries } from "./lists.ts";

type Noun = "counters" | "registers";
type Flags = { readonly all?: true; readonly dryRun?: true; readonly pageSize: number };

export function addDeletePrefixCommand(cli: Context, parent: Command, noun: Noun): void {
  cli
    .addIdempotencyKey(parent.command("delete-prefix [prefix]"))
    .description(`delete ${noun} that match a prefix, and print how many were deleted`)
    .option("--all", `delete all ${noun} (instead of giving a prefix)`)
    .option("--dry-run", `print the ${noun} that would be deleted, without deleting them`)
    .option(
      "--page-size <keys>",
      "the maximum number of keys to delete in each request",
      wholeNumber(1, { to: maxPageEntries }),
      maxPageEntries,
    )
    .action(async (prefix: string | undefined, { all, dryRun, pageSize }: Flags) => {
      checkSelection({ prefix, all }, noun);
      if (dryRun) {
        await printMatches(cli, noun, { prefix, limit: pageSize });
        return;
      }
      const total = await deletePages(cli, noun, { prefix, all, limit: pageSize });
      cli.print({ prefix, all, ...total }, `${total.deleted}\n`);
    });
}

function checkSelection({ prefix, all }: DeletionRequest, noun: Noun): void {
  const hint = `Pass either a non-empty PREFIX, or \`--all\` to delete all ${noun}.`;
  if (all) {
    if (prefix === undefined) return;
    throw new UsageError("PREFIX and `--all` can't be used together", hint);
  }
  if (prefix === undefined) throw new UsageError("missing PREFIX", hint);
  if (prefix === "") throw new UsageError("PREFIX is empty", hint);
}

async function printMatches(cli: Context, noun: Noun, request: PageRequest): Promise<void> {
  await using client = cli.connect();
  const readPage = (after?: string): Promise<Page<unknown>> =>
    client.read[noun].list({ ...request, after });
  for await (const [key] of allEntries(readPage)) {
    cli.print(noun === "counters" ? { name: key } : { key }, `${quoteName(key)}\n`);
  }
}

/**
 * Makes a single pass over the keys in ascending order. Starting each page from the beginning
 * instead would never finish if another client kept recreating the deleted keys.
 */
async function deletePages(cli: Context, noun: Noun, { prefix, all, limit }: DeletionRequest) {
  let deleted = 0;
  let replayed = true;
  let after: string | undefined;
  let page: WriteResult<Deletion>;
  do {
    // Match the HTTP route's field order, so that a request can be retried over HTTP or the CLI.
    const input = { prefix, all, after, limit };
    try {
      // Identify each step by its cursor, not its page number. Once the earlier results have
      // expired, a retry sees different pages, and those mustn't reuse the old idempotency keys.
      page = await cli.write((call) => call[noun].deletePrefix(input), { step: after });
    } catch (error) {
      throw deleted === 0 ? error : withProgress(error, noun, deleted);
    }
    deleted += page.result.deleted;
    replayed &&= page.replayed;
    after = page.result.next;
  } while (after !== undefined);
  const { index, term, idempotencyKey } = page;
  return { deleted, index, term, replayed, idempotencyKey };
}

/** Adds the number of keys that earlier pages deleted to an error's message and details. */
function withProgress(error: unknown, noun: Noun, deleted: number): unknown {
  if (!isQuorateError(error)) return error;
  return new QuorateError({
    code: error.code,
    message: `stopped after deleting at least ${deleted} of the ${noun}: ${error.message}`,
    hint: error.hint,
    details: { ...error.details, deleted },
    cause: error,
  });
}
