// Implements the `list` and `watch` commands, which work the same way for counters and registers.

import { addReadOptions, quoteName, wholeNumber, type ReadFlags } from "@quorate/cli";
import type { ClientReadOptions, ClientWatchOptions } from "@quorate/client";
import { codeOf, QuorateError } from "@quorate/contracts";
import { isSameData, maxPageEntries, type Page, type PageRequest } from "@quorate/state";
import type { Command } from "commander";
import type { Register } from "../state/registers.ts";
import type { Context } from "./arguments.ts";
import type { Client } from "./reads.ts";

/** Describes how to read and print the entries in a table. */
type Table<Value> = {
  readonly noun: "counters" | "registers";
  list(client: Client, request: PageRequest, options: ClientReadOptions): Promise<Page<Value>>;
  watch(
    client: Client,
    request: PageRequest,
    options: ClientWatchOptions,
  ): AsyncIterable<Page<Value>>;
  /** Converts an entry to its JSON output. `value` is undefined if the entry was deleted. */
  jsonOf(key: string, value: Value | undefined): Line;
};

type Line = { readonly value?: unknown };
type Entry<Value> = readonly [key: string, value: Value | undefined];
type ListFlags = ReadFlags & { readonly after?: string; readonly limit?: number };

export function addListCommands<Value extends number | Register>(
  cli: Context,
  parent: Command,
  table: Table<Value>,
): void {
  const print = async (entries: AsyncIterable<Entry<Value>>, limit = Infinity): Promise<void> => {
    const { signal } = cli.watchOptions();
    let lines = 0;
    for await (const [key, value] of entries) {
      const json = table.jsonOf(key, value);
      cli.print(json, `${quoteName(key)}\t${JSON.stringify(json.value) ?? "deleted"}\n`);
      lines += 1;
      if (lines === limit || signal.aborted) break;
    }
  };

  addReadOptions(parent.command("list [prefix]"))
    .description(`list ${table.noun} that match a prefix, in ascending order`)
    .option("--after <key>", "start after this key")
    .option("--limit <lines>", "exit after printing this many lines", wholeNumber(1))
    .action(async (prefix = "", { after, limit = Infinity, ...readFlags }: ListFlags) => {
      await using client = cli.connect();
      const request = { prefix, limit: Math.min(limit, maxPageEntries) };
      const readPage = (key = after ?? "") =>
        table.list(client, { ...request, after: key }, readFlags);
      await print(allEntries(readPage), limit);
    });

  parent
    .command("watch [prefix]")
    .description(`print ${table.noun} that match a prefix, then stream their changes`)
    .option("--limit <lines>", "exit after printing this many lines", wholeNumber(1))
    .action(async (prefix = "", { limit }: ListFlags) => {
      await using client = cli.connect();
      const pages = table.watch(client, { prefix, limit: maxPageEntries }, cli.watchOptions());
      const subject = `The ${table.noun} with the prefix "${prefix}"`;
      await print(changedEntries(pages, subject), limit).catch(explainLostWatch);
    });
}

export async function* allEntries<Value>(
  readPage: (after?: string) => Promise<Page<Value>>,
): AsyncIterable<Entry<Value>> {
  let after: string | undefined;
  do {
    const page = await readPage(after);
    yield* page.entries;
    after = page.next;
  } while (after !== undefined);
}

/**
 * Yields every entry in the first page, and after that only the entries that have changed since the
 * previous page.
 */
async function* changedEntries<Value extends number | Register>(
  pages: AsyncIterable<Page<Value>>,
  subject: string,
): AsyncIterable<Entry<Value>> {
  let before = new Map<string, Value>();
  for await (const page of pages) {
    if (page.next !== undefined) {
      throw new QuorateError({
        code: "QUORATE_TOO_LARGE",
        message: `${subject} exceed the watch limit of ${maxPageEntries} keys or 1 MiB.`,
        hint: "Use a longer prefix to watch fewer keys.",
      });
    }
    const now = new Map(page.entries);
    for (const key of new Set([...before.keys(), ...now.keys()])) {
      if (!isSameData(now.get(key), before.get(key))) yield [key, now.get(key)];
    }
    before = now;
  }
}

/**
 * The client reports every lost watch as an unreachable cluster. If the nodes are reachable but
 * don't have a leader, throw a more accurate error instead.
 */
function explainLostWatch(error: unknown): never {
  if (!(error instanceof QuorateError)) throw error;
  const cause = codeOf(error.cause);
  if (cause !== "QUORATE_STALE_TOO_OLD" && cause !== "QUORATE_NO_LEADER") throw error;
  const hint = "Check that a majority of nodes are running, then restart the watch.";
  throw new QuorateError({ code: "QUORATE_NO_LEADER", message: error.message, hint });
}
