// quorate register changes

import type { Command } from "commander";
import { type Cli, addClusterOptions, wholeNumber, connectClient, nameText } from "@quorate/cli";
import type { ServiceState } from "../service.ts";

type Flags = Readonly<{ after?: string; limit?: number }>;

export function addChangesCommand(cli: Cli, register: Command): void {
  addClusterOptions(register.command("changes [prefix]"))
    .description("print the registers with a prefix, then every write, with cursors")
    .option("--after <cursor>", "continue after this cursor, without a copy")
    .option("--limit <items>", "end after so many cursors", wholeNumber(1))
    .action((prefix = "", flags: Flags) => printChanges(cli, prefix, flags));
}

/** A cursor follows its writes, so a reader that has seen it has them all. */
async function printChanges(cli: Cli, prefix: string, { after, limit }: Flags): Promise<void> {
  await using client = await connectClient<ServiceState>(cli);
  const { readerLeft: signal } = cli.io;
  const bounds = { timeoutMs: cli.timeoutMs(), ...(signal && { signal }) };
  const items = client.changes.registers.registers({ after, ...bounds });
  let isCopying = after === undefined;
  let cursors = 0;
  for await (const item of items) {
    const { cursor } = item;
    const selected = item.writes.filter(({ key }) => key.startsWith(prefix));
    const endsCopy = isCopying && cursor !== undefined;
    if (selected.length === 0 && !endsCopy) continue;
    const writes = selected.map(({ key, value }) => ({ key, ...value }));
    const lines = writes.map(
      ({ key, value }) => `${nameText(key)}\t${JSON.stringify(value) ?? "deleted"}\n`,
    );
    const end = cursor === undefined ? "" : `cursor ${cursor}\n`;
    cli.print({ cursor, writes }, lines.join("") + end);
    if (cursor === undefined) continue;
    isCopying = false;
    cursors += 1;
    if (cursors === limit) return;
  }
}
