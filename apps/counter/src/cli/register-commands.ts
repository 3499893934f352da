// quorate register get|set|cas|delete

import { type Command, Option } from "commander";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import type { JsonValue } from "@quorate/server/http";
import { addReadOptions, addWriteOptions, parseInteger, parseValue, type SharedValues, valuesOf } from "./options.ts";
import { addPrefixCommands } from "./prefix-commands.ts";
import { type Answered, pathOf, readState, writeState } from "./state-requests.ts";

type WriteValues = SharedValues & {
  readonly ifMatch?: number;
  readonly ifAbsent?: true;
  readonly string?: true;
};

/** Adds the commands about registers. */
export function addRegisterCommands(program: Command, io: CliIo): void {
  const register = program.command("register").description("read and change registers");
  addGet(register, io);
  addSet(register, io);
  addCompareAndSet(register, io);
  addDelete(register, io);
  addPrefixCommands(register, io, "registers");
}

function addGet(register: Command, io: CliIo): void {
  addReadOptions(register.command("get <key>"))
    .description("print the register's value as JSON")
    .action(async (key: string, _options: unknown, command: Command) => {
      const values = valuesOf(command);
      print(io, values, await readState(io, values, pathOf("registers", key)));
    });
}

function addSet(register: Command, io: CliIo): void {
  addWriteOptions(register.command("set <key> <value>"))
    .description("set the register to VALUE: JSON, or else a string")
    .option("--string", "treat VALUE as a string even if it is JSON")
    .addOption(ifMatchOption())
    .option("--if-absent", "only if the register does not exist")
    .action(async (key: string, text: string, _options: unknown, command: Command) => {
      const values: WriteValues = valuesOf(command);
      const { ifMatch, ifAbsent } = values;
      if (ifMatch !== undefined && ifAbsent === true) {
        throw new UsageError("--if-match and --if-absent cannot be combined", "Use one of them.");
      }
      const headers = { ...matching(ifMatch), ...(ifAbsent === true && { "if-none-match": "*" }) };
      const body = { value: valueOf(text, values) };
      const path = pathOf("registers", key);
      print(io, values, await writeState(io, values, { method: "PUT", path, body, headers }));
    });
}

function addCompareAndSet(register: Command, io: CliIo): void {
  addWriteOptions(register.command("cas <key> <expected> [value]"))
    .description("set the register to VALUE if it equals EXPECTED")
    .option("--string", "treat both values as strings even if they are JSON")
    .option("--if-absent", "only if the register does not exist: cas --if-absent KEY VALUE")
    .action(async (key: string, first: string, second: string | undefined, _options: unknown, command: Command) => {
      const values: WriteValues = valuesOf(command);
      const body = changeOf(first, second, values);
      const path = `${pathOf("registers", key)}/compare-and-set`;
      print(io, values, await writeState(io, values, { method: "POST", path, body }));
    });
}

function addDelete(register: Command, io: CliIo): void {
  addWriteOptions(register.command("delete <key>"))
    .description("delete the register")
    .addOption(ifMatchOption())
    .action(async (key: string, _options: unknown, command: Command) => {
      const values: WriteValues = valuesOf(command);
      const path = pathOf("registers", key);
      const deleted = await writeState(io, values, { method: "DELETE", path, headers: matching(values.ifMatch) });
      if (values.output === "json") io.stdout(`${JSON.stringify({ key, ...deleted })}\n`);
    });
}

function ifMatchOption(): Option {
  return new Option("--if-match <revision>", "only if the register has this revision").argParser(parseInteger);
}

function matching(revision: number | undefined): Record<string, string> {
  return revision === undefined ? {} : { "if-match": `"${revision}"` };
}

function changeOf(first: string, second: string | undefined, values: WriteValues): Readonly<Record<string, JsonValue>> {
  if (values.ifAbsent === true) {
    if (second === undefined) return { value: valueOf(first, values) };
    throw new UsageError("with --if-absent there is no EXPECTED", "quorate register cas --if-absent KEY VALUE");
  }
  if (second === undefined) {
    throw new UsageError("missing VALUE", "quorate register cas KEY EXPECTED VALUE, or cas --if-absent KEY VALUE");
  }
  return { expected: valueOf(first, values), value: valueOf(second, values) };
}

function valueOf(text: string, values: WriteValues): JsonValue {
  return values.string === true ? text : parseValue(text);
}

function print(io: CliIo, values: SharedValues, register: Answered): void {
  io.stdout(`${JSON.stringify(values.output === "json" ? register : register["value"])}\n`);
}
