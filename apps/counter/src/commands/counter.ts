// Implements `quorate-counter counter get|ttl|add|set|delete|delete-prefix|list|watch|changes`.

import { addReadOptions, checkName, type ReadFlags } from "@quorate/cli";
import { QuorateError } from "@quorate/contracts";
import { type Context, parseInteger, parseTtl } from "./arguments.ts";
import { addChangesCommand } from "./changes.ts";
import { addListCommands } from "./lists.ts";
import { addDeletePrefixCommand } from "./prefix-deletion.ts";
import { read } from "./reads.ts";

type AddFlags = {
  readonly ttlMs?: number;
  readonly min?: number;
  readonly max?: number;
  readonly clamp?: boolean;
};

export function addCounterCommands(cli: Context): void {
  const counter = cli.program.command("counter").description("read and update counters");

  addReadOptions(counter.command("get <name>"))
    .description("print a counter's value")
    .action(async (name: string, flags: ReadFlags) => {
      const found = await readCounter(cli, name, flags);
      cli.print(found, `${found.value}\n`);
    });

  addReadOptions(counter.command("ttl <name>"))
    .description("print a counter's remaining TTL in milliseconds, or null if it doesn't expire")
    .action(async (name: string, flags: ReadFlags) => {
      const found = await readCounter(cli, name, flags);
      cli.print(found, `${found.remainingMs ?? null}\n`);
    });

  cli
    .addIdempotencyKey(counter.command("add <name>"))
    .argument("[by]", "amount to add (can be negative)", parseInteger, 1)
    .description("add to a counter and print its new value")
    .option(
      "--ttl-ms <ms>",
      "expire the counter after this long (only applies to a new counter)",
      parseTtl,
    )
    .option("--min <value>", "refuse a decrease that would go below this value", parseInteger)
    .option("--max <value>", "refuse an increase that would go above this value", parseInteger)
    .option("--clamp", "add as much as fits within the bounds, and print that amount instead")
    .action((name: string, by: number, flags: AddFlags) => add(cli, { name, by }, flags));

  cli
    .addIdempotencyKey(counter.command("set <name>"))
    .argument("<value>", "the new value (can be negative)", parseInteger)
    .description("set a counter")
    .option("--ttl-ms <ms>", "expire the counter after this long (default: never)", parseTtl)
    .action(async (name: string, value: number, { ttlMs }: { readonly ttlMs?: number }) => {
      checkName(name);
      const { result, ...position } = await cli.write((call) =>
        call.counters.set({ name, value, ttlMs }),
      );
      cli.print({ name, value, ...result, ...position }, "");
    });

  cli
    .addIdempotencyKey(counter.command("delete <name>"))
    .description("delete a counter")
    .action(async (name: string) => {
      checkName(name);
      const { result: _lastValue, ...position } = await cli.write((call) =>
        call.counters.delete({ name }),
      );
      cli.print({ name, ...position }, "");
    });

  addDeletePrefixCommand(cli, counter, "counters");
  addListCommands<number>(cli, counter, {
    noun: "counters",
    list: (client, request, options) => client.read.counters.list(request, options),
    watch: (client, request, options) => client.watch.counters.list(request, options),
    jsonOf: (name, value) => ({ name, value }),
  });
  addChangesCommand(cli, counter, "counters");
}

async function add(
  cli: Context,
  { name, by }: { readonly name: string; readonly by: number },
  { ttlMs, min, max, clamp }: AddFlags,
): Promise<void> {
  checkName(name);
  const input = { name, by, ttlMs, min, max, clamp };
  // Make the same call as the HTTP route would, so that either can retry the other's write.
  if ((min ?? max ?? clamp) === undefined) {
    const { result: value, ...position } = await cli.write((call) => call.counters.add(input));
    cli.print({ name, value, ...position }, `${value}\n`);
    return;
  }
  const { result, ...position } = await cli.write((call) => call.counters.increment(input));
  cli.print({ name, ...result, ...position }, `${clamp ? result.added : result.value}\n`);
}

async function readCounter(cli: Context, name: string, flags: ReadFlags) {
  checkName(name);
  const { result: counter, ...position } = await read(cli, flags, (queries, options) =>
    queries.counters.inspect(name, options),
  );
  if (counter !== undefined) return { name, ...counter, ...position };
  throw new QuorateError<string>({
    code: "QUORATE_NOT_FOUND",
    message: "The counter doesn't exist.",
    hint: "Check the name. A counter is created the first time it's incremented.",
  });
}
