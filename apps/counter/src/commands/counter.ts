// quorate-counter counter get|add|delete|list|watch

import { addReadOptions, checkName, type ReadFlags } from "@quorate/cli";
import { QuorateError } from "@quorate/contracts";
import { type Context, parseInteger } from "./arguments.ts";
import { addListCommands } from "./lists.ts";
import { read } from "./reads.ts";

export function addCounterCommands(cli: Context): void {
  const counter = cli.program.command("counter").description("read and change counters");

  addReadOptions(counter.command("get <name>"))
    .description("print the counter's value")
    .action(async (name: string, flags: ReadFlags) => {
      checkName(name);
      const { result: value, ...position } = await read(cli, flags, (queries, options) =>
        queries.counters.get(name, options),
      );
      if (value === undefined) throw notFound();
      cli.print({ name, value, ...position }, `${value}\n`);
    });

  cli
    .addIdempotencyKey(counter.command("add <name>"))
    .argument("[by]", "the number to add; may be negative", parseInteger, 1)
    .description("add to the counter and print its new value")
    .action(async (name: string, by: number) => {
      checkName(name);
      const { result: value, ...position } = await cli.write((call) =>
        call.counters.add({ name, by }),
      );
      cli.print({ name, value, ...position }, `${value}\n`);
    });

  cli
    .addIdempotencyKey(counter.command("delete <name>"))
    .description("delete the counter")
    .action(async (name: string) => {
      checkName(name);
      const { result: _lastValue, ...position } = await cli.write((call) =>
        call.counters.delete({ name }),
      );
      cli.print({ name, ...position }, "");
    });

  addListCommands<number>(cli, counter, {
    noun: "counters",
    list: (client, request, options) => client.read.counters.list(request, options),
    watch: (client, request, options) => client.watch.counters.list(request, options),
    jsonOf: (name, value) => ({ name, value }),
  });
}

function notFound(): QuorateError {
  return new QuorateError<string>({
    code: "QUORATE_NOT_FOUND",
    message: "There is no such counter.",
    hint: "Check the name; a counter exists after its first increment.",
  });
}
