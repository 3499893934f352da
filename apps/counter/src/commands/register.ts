// Implements `quorate-counter register get|ttl|set|cas|delete|delete-prefix|list|watch|changes`.

import {
  addReadOptions,
  allowDashedValues,
  checkName,
  UsageError,
  type WriteResult,
  type ReadFlags,
} from "@quorate/cli";
import { QuorateError } from "@quorate/contracts";
import { type Command, Option } from "commander";
import type { ExpectedRevision } from "../state/conditions.ts";
import type { Register, Write, Written } from "../state/registers.ts";
import { type Context, parseInteger, parseTtl, parseValue } from "./arguments.ts";
import { addChangesCommand } from "./changes.ts";
import { addListCommands } from "./lists.ts";
import { addDeletePrefixCommand } from "./prefix-deletion.ts";
import { read } from "./reads.ts";
import { readValue } from "./value-source.ts";

type WriteFlags = {
  readonly file?: string;
  readonly ifMatch?: number;
  readonly ifAbsent?: true;
  readonly string?: true;
  readonly ttlMs?: number;
};

export function addRegisterCommands(cli: Context): void {
  const register = cli.program.command("register").description("read and update registers");
  addReadCommands(cli, register);
  addWriteCommands(cli, register);
  addDeletePrefixCommand(cli, register, "registers");
  addListCommands<Register>(cli, register, {
    noun: "registers",
    list: (client, request, options) => client.read.registers.inspectPage(request, options),
    watch: (client, request, options) => client.watch.registers.list(request, options),
    jsonOf: (key, stored) => ({ key, ...stored }),
  });
  addChangesCommand(cli, register, "registers");
}

function addReadCommands(cli: Context, register: Command): void {
  addReadOptions(register.command("get <key>"))
    .description("print a register's value as JSON")
    .action(async (key: string, flags: ReadFlags) => {
      const found = await readRegister(cli, key, flags);
      cli.print(found, `${JSON.stringify(found.value)}\n`);
    });

  addReadOptions(register.command("ttl <key>"))
    .description("print a register's remaining TTL in milliseconds, or null if it doesn't expire")
    .action(async (key: string, flags: ReadFlags) => {
      const found = await readRegister(cli, key, flags);
      cli.print(found, `${found.remainingMs ?? null}\n`);
    });
}

function addWriteCommands(cli: Context, register: Command): void {
  const ifMatch = new Option("--if-match <revision>", "only if the register is at this revision");
  ifMatch.argParser(parseInteger);
  const timeToLive = new Option(
    "--ttl-ms <ms>",
    "expire the register after this long (by default it never expires)",
  );
  timeToLive.argParser(parseTtl);

  cli
    .addIdempotencyKey(allowDashedValues(register.command("set <key> [value]")))
    .description("set a register to VALUE, parsed as JSON unless it's plain text")
    .option("--file <path>", "read VALUE from a file (use - for standard input)")
    .option("--string", "treat VALUE as a string even if it's valid JSON")
    .addOption(timeToLive)
    .addOption(ifMatch)
    .option("--if-absent", "only if the register doesn't exist")
    .action(async (key: string, argument: string | undefined, flags: WriteFlags) => {
      checkName(key);
      const text = await readValue(argument, flags);
      const write = { key, value: parseValue(text, flags), ttlMs: flags.ttlMs };
      const input = { ...write, ...conditionOf(flags) };
      const result = await cli.write((call) => call.registers.set(input));
      printWritten(cli, write, result);
    });

  cli
    .addIdempotencyKey(allowDashedValues(register.command("cas <key> <expected> [value]")))
    .description("set a register to VALUE if its current value is EXPECTED")
    .option("--string", "treat both values as strings even if they're valid JSON")
    .addOption(timeToLive)
    .option("--if-absent", "only if the register doesn't exist (usage: cas --if-absent KEY VALUE)")
    .action(async (key: string, first: string, second: string | undefined, flags: WriteFlags) => {
      checkName(key);
      const { expected, value } = parseComparison([first, second], flags);
      const write = { key, value, ttlMs: flags.ttlMs };
      const result = await cli.write((call) =>
        call.registers.compareAndSet({ ...write, expected }),
      );
      printWritten(cli, write, result);
    });

  cli
    .addIdempotencyKey(register.command("delete <key>"))
    .description("delete a register")
    .addOption(ifMatch)
    .action(async (key: string, flags: WriteFlags) => {
      checkName(key);
      const input = { key, ...conditionOf(flags) };
      const result = await cli.write((call) => call.registers.delete(input));
      // `result.result` is undefined for a delete, so it doesn't appear in the JSON output.
      cli.print({ key, ...result }, "");
    });
}

async function readRegister(cli: Context, key: string, flags: ReadFlags) {
  checkName(key);
  const { result: register, ...position } = await read(cli, flags, (queries, options) =>
    queries.registers.inspect(key, options),
  );
  if (register !== undefined) return { key, ...register, ...position };
  throw new QuorateError<string>({
    code: "QUORATE_NOT_FOUND",
    message: "The register doesn't exist.",
  });
}

/**
 * Builds the condition in the same form as the HTTP routes do, so that a write can be retried
 * through either one with the same idempotency key.
 */
function conditionOf({ ifMatch, ifAbsent }: WriteFlags): { expected?: ExpectedRevision } {
  if (ifMatch !== undefined && ifAbsent) {
    throw new UsageError(
      "`--if-match` and `--if-absent` can't be used together",
      "Use one or the other.",
    );
  }
  if (ifAbsent) return { expected: { noneOf: "any" } };
  return ifMatch === undefined ? {} : { expected: { oneOf: [ifMatch] } };
}

/**
 * Parses the arguments to `cas`, which are normally EXPECTED and VALUE, or just VALUE if
 * `--if-absent` is set.
 */
function parseComparison([first, second]: [string, string | undefined], flags: WriteFlags) {
  if (flags.ifAbsent) {
    if (second === undefined) return { expected: undefined, value: parseValue(first, flags) };
    const hint = "Use `quorate-counter register cas --if-absent KEY VALUE`.";
    throw new UsageError("EXPECTED can't be used with `--if-absent`", hint);
  }
  if (second === undefined) {
    const hint =
      "Use `quorate-counter register cas KEY EXPECTED VALUE` or `quorate-counter register cas " +
      "--if-absent KEY VALUE`.";
    throw new UsageError("missing VALUE", hint);
  }
  return { expected: parseValue(first, flags), value: parseValue(second, flags) };
}

function printWritten(cli: Context, write: Write, result: WriteResult<Written>): void {
  const { key, value, ttlMs } = write;
  const { result: register, ...position } = result;
  const json = { key, value, revision: register.revision, ttlMs, ...position };
  cli.print(json, `${JSON.stringify(value)}\n`);
}
