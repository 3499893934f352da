// quorate counter|register list|watch: all keys with a prefix, one line for each.

import { QuorateError } from "@quorate/contracts";
import { isSameData, maxPageEntries, type Page } from "@quorate/state";
import type { Command } from "commander";
import type { Register } from "../state/registers.ts";
import type { serviceState } from "../state/service-state.ts";
import { type CliIo, fetchOf } from "./io.ts";
import { addClusterOptions, addReadOptions, endpointsOf, type SharedValues, valuesOf, wholeNumber } from "./options.ts";
import { readState } from "./state-requests.ts";

type Collection = "counters" | "registers";
type Values = SharedValues & { readonly after?: string; readonly limit?: number };
/** A counter or register as HTTP returns it; without `value` after its deletion. */
type Item = ({ readonly name: string } | { readonly key: string }) & { readonly value?: unknown };

export function addPrefixCommands(parent: Command, io: CliIo, collection: Collection): void {
  const print = (source: typeof listed) => async (prefix: string | undefined, _options: unknown, command: Command) => {
    const values: Values = valuesOf(command);
    let count = 0;
    for await (const item of source(io, { ...values, collection, prefix: prefix ?? "" })) {
      io.stdout(`${values.output === "json" ? JSON.stringify(item) : lineOf(item)}\n`);
      count += 1;
      if (count === values.limit) break;
    }
  };
  addReadOptions(parent.command("list [prefix]"))
    .description(`print the ${collection} with a prefix in ascending order`)
    .option("--after <key>", "begin after this key")
    .option("--limit <lines>", "end after so many lines", wholeNumber(1))
    .action(print(listed));
  addClusterOptions(parent.command("watch [prefix]"))
    .description(`print the ${collection} with a prefix, then their changes`)
    .option("--limit <lines>", "end after so many lines", wholeNumber(1))
    .action(print(changed));
}

type Selection = Values & { readonly collection: Collection; readonly prefix: string };

async function* listed(io: CliIo, { collection, prefix, ...values }: Selection): AsyncIterable<Item> {
  const limit = String(Math.min(values.limit ?? maxPageEntries, maxPageEntries));
  for (let after: unknown = values.after ?? ""; typeof after === "string"; ) {
    const page = await readState(io, values, `/v1/${collection}`, { prefix, after, limit });
    yield* page[collection] as readonly Item[]; // the body of this route
    after = page["next"];
  }
}

async function* changed(io: CliIo, { collection, prefix, ...values }: Selection): AsyncIterable<Item> {
  const { connect } = await import("@quorate/client");
  const { timeoutMs = 10_000 } = values;
  await using client = connect<typeof serviceState>({
    endpoints: endpointsOf(io, values),
    fetch: fetchOf(io),
    timeoutMs,
  });
  const pages: AsyncIterable<Page<number | Register>> = client.watch[collection].list({
    prefix,
    limit: maxPageEntries,
  });
  let before = new Map<string, number | Register>();
  for await (const { entries, next } of pages) {
    if (next !== undefined) {
      const message = `The ${collection} with the prefix "${prefix}" exceed ${maxPageEntries} keys or 1 MiB.`;
      throw new QuorateError({ code: "QUORATE_TOO_LARGE", message, hint: "Watch a longer prefix." });
    }
    const now = new Map(entries);
    for (const key of new Set([...before.keys(), ...now.keys()])) {
      const value = now.get(key);
      if (isSameData(value, before.get(key))) continue;
      yield collection === "counters" || typeof value === "number" ? { name: key, value } : { key, ...value };
    }
    before = now;
  }
}

/** A key with control characters is quoted, so that it cannot forge lines or control the terminal. */
function lineOf(item: Item): string {
  const key = "name" in item ? item.name : item.key;
  return `${/[\p{Cc}"]/u.test(key) ? JSON.stringify(key) : key}\t${JSON.stringify(item.value) ?? "deleted"}`;
}
