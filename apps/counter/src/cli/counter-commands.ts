// quorate counter get|add|delete

import { Argument, type Command } from "commander";
import type { CliIo } from "./io.ts";
import { addReadOptions, addWriteOptions, parseInteger, type SharedValues, valuesOf } from "./options.ts";
import { addPrefixCommands } from "./prefix-commands.ts";
import { type Answered, pathOf, readState, writeState } from "./state-requests.ts";

/** Adds the commands about counters. */
export function addCounterCommands(program: Command, io: CliIo): void {
  const counter = program.command("counter").description("read and change counters");
  const print = ({ output }: SharedValues, found: Answered) =>
    io.stdout(output === "json" ? `${JSON.stringify(found)}\n` : `${String(found["value"])}\n`);

  addReadOptions(counter.command("get <name>"))
    .description("print the counter's value")
    .action(async (name: string, _options: unknown, command: Command) => {
      const values = valuesOf(command);
      print(values, await readState(io, values, pathOf("counters", name)));
    });

  addWriteOptions(counter.command("add <name>"))
    .addArgument(new Argument("[by]", "what to add; may be negative").default(1).argParser(parseInteger))
    .description("add to the counter and print its new value")
    .action(async (name: string, by: number, _options: unknown, command: Command) => {
      const values = valuesOf(command);
      const path = `${pathOf("counters", name)}/increments`;
      print(values, await writeState(io, values, { method: "POST", path, body: { by } }));
    });

  addWriteOptions(counter.command("delete <name>"))
    .description("delete the counter")
    .action(async (name: string, _options: unknown, command: Command) => {
      const values = valuesOf(command);
      const deleted = await writeState(io, values, { method: "DELETE", path: pathOf("counters", name) });
      if (values.output === "json") print(values, { name, ...deleted });
    });
  addPrefixCommands(counter, io, "counters");
}
