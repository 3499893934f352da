// The commands of the sample service. Through them, tests reach the reads and writes of a program.

import type { SampleState } from "@quorate/server/fixtures";
import { addReadOptions, type CommandContext, type ReadFlags } from "../../src/index.ts";

export function addSampleCommands(cli: CommandContext<SampleState>): void {
  const counter = cli.program.command("counter");
  const register = cli.program.command("register");

  cli.addIdempotencyKey(counter.command("add <name>")).action(async (name: string) => {
    const { result: value, replayed } = await cli.write((call) =>
      call.counters.add({ name, by: 1 }),
    );
    cli.print({ value, replayed }, `${value}\n`);
  });

  addReadOptions(counter.command("get <name>")).action(async (name: string, flags: ReadFlags) => {
    await using client = cli.connect();
    const value = await client.read.counters.get(name, flags);
    cli.print({ value }, `${value}\n`);
  });

  register.command("get <key>").action(async (key: string) => {
    await using client = cli.connect();
    const value = await client.read.registers.get(key);
    cli.print({ value }, `${JSON.stringify(value)}\n`);
  });
}
