// quorate counter get|add|delete|list|watch and quorate register get|ttl|set|cas|delete|list|watch

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { checkName, describeInexact, findInexactInteger } from "@quorate/server/internal";
import { maxPageEntries, type Page } from "@quorate/state";
import { isSameData } from "@quorate/state/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { ServiceState } from "../service.ts";
import { maxTtlMs, ttlRule } from "../state/inputs.ts";
import type { Register } from "../state/registers.ts";
import { addChangesCommand } from "./changes-command.ts";
import {
  type Cli,
  UsageError,
  addClusterOptions,
  milliseconds,
  wholeNumber,
  askCluster,
  type Body,
  type ClusterRequest,
  connectClient,
  nameText,
} from "@quorate/cli";

type Collection = "counters" | "registers";
type ReadFlags = Readonly<{
  consistency?: string;
  maxAgeMs?: number;
  minIndex?: number;
  forward?: true;
}>;
type ListFlags = ReadFlags & Readonly<{ after?: string; limit?: number }>;
type WriteFlags = Readonly<{
  idempotencyKey?: string;
  ifMatch?: number;
  ifAbsent?: true;
  string?: true;
  ttlMs?: number;
}>;
/** A counter or register as HTTP returns it; without `value` after its deletion. */
type Item = ({ readonly name: string } | { readonly key: string }) & { readonly value?: unknown };

const consistencies = ["linearizable", "lease", "stale"];
/** How long a node may wait for `--min-index` before the next one is asked. */
const maxWaitMs = 750;

export function addCounterCommands(cli: Cli): void {
  const counter = cli.program.command("counter").description("read and change counters");
  const pathOf = (name: string): string => `/v1/counters/${encodeURIComponent(checkName(name))}`;

  addReadOptions(counter.command("get <name>"))
    .description("print the counter's value")
    .action(async (name: string, flags: ReadFlags) =>
      printValue(cli, await read(cli, flags, { path: pathOf(name) })),
    );

  addWriteOptions(counter.command("add <name>"))
    .argument("[by]", "what to add; may be negative", parseInteger, 1)
    .description("add to the counter and print its new value")
    .action(async (name: string, by: number, flags: WriteFlags) => {
      printValue(
        cli,
        await write(cli, flags, {
          method: "POST",
          path: `${pathOf(name)}/increments`,
          body: { by },
        }),
      );
    });

  addWriteOptions(counter.command("delete <name>"))
    .description("delete the counter")
    .action(async (name: string, flags: WriteFlags) => {
      cli.print(
        { name, ...(await write(cli, flags, { method: "DELETE", path: pathOf(name) })) },
        "",
      );
    });

  addPrefixCommands(cli, counter, "counters");
}

export function addRegisterCommands(cli: Cli): void {
  const register = cli.program.command("register").description("read and change registers");
  addRegisterReads(cli, register);
  const ifMatch = new Option(
    "--if-match <revision>",
    "only if the register has this revision",
  ).argParser(parseInteger);
  const timeToLive = new Option(
    "--ttl-ms <ms>",
    "delete the register after this time; without it, the register does not expire",
  ).argParser(wholeNumber(1, { to: maxTtlMs, expected: ttlRule }));

  addWriteOptions(register.command("set <key> <value>"))
    .description("set the register to VALUE: JSON, or else a string")
    .option("--string", "treat VALUE as a string even if it is JSON")
    .addOption(timeToLive)
    .addOption(ifMatch)
    .option("--if-absent", "only if the register does not exist")
    .action(async (key: string, text: string, flags: WriteFlags) => {
      if (flags.ifMatch !== undefined && flags.ifAbsent) {
        throw new UsageError("--if-match and --if-absent cannot be combined", "Use one of them.");
      }
      const headers = flags.ifAbsent ? { "if-none-match": "*" } : {};
      const body = { value: parseValue(text, flags), ttlMs: flags.ttlMs };
      const path = registerPathOf(key);
      printValue(cli, await write(cli, flags, { method: "PUT", path, body, headers }));
    });

  addWriteOptions(register.command("cas <key> <expected> [value]"))
    .description("set the register to VALUE if it equals EXPECTED")
    .option("--string", "treat both values as strings even if they are JSON")
    .addOption(timeToLive)
    .option("--if-absent", "only if the register does not exist: cas --if-absent KEY VALUE")
    .action(async (key: string, first: string, second: string | undefined, flags: WriteFlags) => {
      if (flags.ifAbsent && second !== undefined) {
        throw new UsageError(
          "with --if-absent there is no EXPECTED",
          "quorate register cas --if-absent KEY VALUE",
        );
      }
      if (!flags.ifAbsent && second === undefined) {
        throw new UsageError(
          "missing VALUE",
          "quorate register cas KEY EXPECTED VALUE, or cas --if-absent KEY VALUE",
        );
      }
      const expected = flags.ifAbsent ? undefined : parseValue(first, flags);
      const body = { expected, value: parseValue(second ?? first, flags), ttlMs: flags.ttlMs };
      const path = `${registerPathOf(key)}/compare-and-set`;
      printValue(cli, await write(cli, flags, { method: "POST", path, body }));
    });

  addWriteOptions(register.command("delete <key>"))
    .description("delete the register")
    .addOption(ifMatch)
    .action(async (key: string, flags: WriteFlags) => {
      const answer = await write(cli, flags, { method: "DELETE", path: registerPathOf(key) });
      cli.print({ key, ...answer }, "");
    });

  addPrefixCommands(cli, register, "registers");
  addChangesCommand(cli, register);
}

function addRegisterReads(cli: Cli, register: Command): void {
  addReadOptions(register.command("get <key>"))
    .description("print the register's value as JSON")
    .action(async (key: string, flags: ReadFlags) =>
      printValue(cli, await read(cli, flags, { path: registerPathOf(key) })),
    );

  addReadOptions(register.command("ttl <key>"))
    .description("print the milliseconds until the register expires, or null if it does not")
    .action(async (key: string, flags: ReadFlags) => {
      const answer = await read(cli, flags, { path: registerPathOf(key) });
      cli.print(answer, `${JSON.stringify(answer["remainingMs"] ?? null)}\n`);
    });
}

function registerPathOf(key: string): string {
  return `/v1/registers/${encodeURIComponent(checkName(key))}`;
}

function addPrefixCommands(cli: Cli, parent: Command, collection: Collection): void {
  addReadOptions(parent.command("list [prefix]"))
    .description(`print the ${collection} with a prefix in ascending order`)
    .option("--after <key>", "begin after this key")
    .option("--limit <lines>", "end after so many lines", wholeNumber(1))
    .action((prefix = "", flags: ListFlags) =>
      printItems(cli, listed(cli, { collection, prefix }, flags), flags),
    );

  addClusterOptions(parent.command("watch [prefix]"))
    .description(`print the ${collection} with a prefix, then their changes`)
    .option("--limit <lines>", "end after so many lines", wholeNumber(1))
    .action((prefix = "", flags: ListFlags) =>
      printItems(cli, changed(cli, { collection, prefix }), flags).catch(explainLostWatch),
    );
}

function addReadOptions(command: Command): Command {
  const consistency = new Option(
    "--consistency <level>",
    "consistency of the read (default: linearizable)",
  );
  const minIndexHelp = "minimum log index of the state, such as the index of your last write";
  return addClusterOptions(command)
    .addOption(consistency.choices(consistencies))
    .option(
      "--max-age-ms <ms>",
      "maximum age of the value; only with --consistency stale",
      milliseconds,
    )
    .option("--min-index <index>", minIndexHelp, wholeNumber(0))
    .option("--forward", "let a follower answer; not with --consistency stale");
}

function addWriteOptions(command: Command): Command {
  const help = "key for safe retries: the write takes effect once per key";
  return addClusterOptions(command).option("--idempotency-key <key>", help, parseKey);
}

/** Reads at the level of the flags. Rejects with a `UsageError` for flags that exclude each other. */
async function read(
  cli: Cli,
  flags: ReadFlags,
  { path, query }: { path: string; query?: Record<string, string> },
): Promise<Body> {
  const { consistency, maxAgeMs, minIndex, forward } = flags;
  if (maxAgeMs !== undefined && consistency !== "stale") {
    throw new UsageError("--max-age-ms is only for stale reads", "Add --consistency stale.");
  }
  if (forward && consistency === "stale") {
    throw new UsageError(
      "--forward is not for stale reads",
      "Remove it: any node answers stale reads.",
    );
  }
  const parameters = new URLSearchParams(query);
  if (consistency !== undefined) parameters.set("consistency", consistency);
  if (maxAgeMs !== undefined) parameters.set("max_age_ms", String(maxAgeMs));
  if (forward) parameters.set("forward", "true");
  if (minIndex !== undefined) parameters.set("max_wait_ms", String(maxWaitMs));
  const { body, headers } = await askCluster(cli, {
    path: parameters.size === 0 ? path : `${path}?${parameters.toString()}`,
    headers: minIndex === undefined ? {} : { "raft-min-index": String(minIndex) },
  });
  return { ...body, consistency: headers.get("raft-consistency") };
}

/** Writes once, however often the request must be repeated. Rejects like `askCluster`. */
async function write(cli: Cli, flags: WriteFlags, request: ClusterRequest): Promise<Body> {
  const { idempotencyKey = crypto.randomUUID(), ifMatch } = flags;
  const own = {
    ...(ifMatch !== undefined && { "if-match": `"${ifMatch}"` }),
    "idempotency-key": idempotencyKey,
  };
  const { body, headers } = await askCluster(cli, {
    ...request,
    headers: { ...request.headers, ...own },
  });
  const position = {
    index: Number(headers.get("raft-index")),
    term: Number(headers.get("raft-term")),
  };
  return { ...body, ...position, replayed: headers.has("idempotency-replayed"), idempotencyKey };
}

type Selection = { readonly collection: Collection; readonly prefix: string };

async function* listed(
  cli: Cli,
  { collection, prefix }: Selection,
  flags: ListFlags,
): AsyncIterable<Item> {
  const limit = String(Math.min(flags.limit ?? maxPageEntries, maxPageEntries));
  for (let after: unknown = flags.after ?? ""; typeof after === "string"; ) {
    const page = await read(cli, flags, {
      path: `/v1/${collection}`,
      query: { prefix, after, limit },
    });
    yield* page[collection] as readonly Item[]; // the body of this route
    after = page["next"];
  }
}

async function* changed(cli: Cli, { collection, prefix }: Selection): AsyncIterable<Item> {
  await using client = await connectClient<ServiceState>(cli);
  const query = { prefix, limit: maxPageEntries };
  const { readerLeft: signal } = cli.io;
  const pages: AsyncIterable<Page<number | Register>> = client.watch[collection].list(query, {
    timeoutMs: cli.timeoutMs(),
    ...(signal && { signal }),
  });
  let before = new Map<string, number | Register>();
  for await (const { entries, next } of pages) {
    if (next !== undefined) {
      const message = `The ${collection} with the prefix "${prefix}" exceed ${maxPageEntries} keys or 1 MiB.`;
      throw new QuorateError({
        code: "QUORATE_TOO_LARGE",
        message,
        hint: "Watch a longer prefix.",
      });
    }
    const now = new Map(entries);
    for (const key of new Set([...before.keys(), ...now.keys()])) {
      const value = now.get(key);
      if (isSameData(value, before.get(key))) continue;
      yield collection === "counters" || typeof value === "number"
        ? { name: key, value }
        : { key, ...value };
    }
    before = now;
  }
}

/**
 * The client reports every lost watch as unreachable, even if a node answers that it has no leader.
 */
function explainLostWatch(error: unknown): never {
  const cause = error instanceof QuorateError ? codeOf(error.cause) : undefined;
  if (cause !== "QUORATE_STALE_TOO_OLD" && cause !== "QUORATE_NO_LEADER") throw error;
  const hint = "Check that a majority of the nodes is running, then watch again.";
  throw new QuorateError({ code: "QUORATE_NO_LEADER", message: messageOf(error), hint });
}

function printValue(cli: Cli, answer: Body): void {
  cli.print(answer, `${JSON.stringify(answer["value"])}\n`);
}

async function printItems(
  cli: Cli,
  items: AsyncIterable<Item>,
  { limit }: ListFlags,
): Promise<void> {
  let count = 0;
  for await (const item of items) {
    const key = "name" in item ? item.name : item.key;
    cli.print(item, `${nameText(key)}\t${JSON.stringify(item.value) ?? "deleted"}\n`);
    count += 1;
    if (count === limit || cli.io.readerLeft?.aborted === true) break;
  }
}

/** Returns the text as JSON, or else as a string. Throws `UsageError` for an integer that would be changed. */
function parseValue(text: string, flags: WriteFlags): unknown {
  if (flags.string) return text;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return text;
  }
  const inexact = findInexactInteger(text);
  if (inexact === undefined) return value;
  throw new UsageError(describeInexact(inexact), "--string takes the whole value as a string.");
}

function parseInteger(text: string): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("It must be an integer within ±(2^53−1).");
}

/** `fetch` rejects other characters in a header with the same kind of error as a lost connection. */
function parseKey(text: string): string {
  if (/^[!-~]{1,128}$/.test(text)) return text;
  throw new InvalidArgumentError("It must be 1 to 128 visible ASCII characters.");
}
