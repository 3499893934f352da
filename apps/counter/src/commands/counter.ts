// Implements `quorate-counter counter get|ttl|add|delete|delete-prefix|list|watch`.

import { addReadOptions, checkName, type ReadFlags } from "@quorate/cli";
import { QuorateError } from "@quorate/contracts";
import { type Context, parseInteger, parseTtl } from "./arguments.ts";
import { addListCommands } from "./lists.ts";
import { addDeletePrefixCommand } from "./prefix-deletion.ts";
import { read } from "./reads.ts";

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
    .action(async (name: string, by: number, { ttlMs }: { readonly ttlMs?: number }) => {
      checkName(name);
      const { result: value, ...position } = await cli.write((call) =>
        call.counters.add({ name, by, ttlMs }),
      );
      cli.print({ name, value, ...position }, `${value}\n`);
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
