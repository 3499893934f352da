// quorate locks list|show|release

import type { Locks } from "@quorate/locks";
import type { Cli } from "./cli.ts";
import { openLocks } from "./lock/session.ts";
import { addClusterOptions } from "./options.ts";
import { nameText } from "./terminal.ts";

export function addLockCommands(cli: Cli): void {
  const group = cli.program.command("locks").description("inspect and release locks");
  addClusterOptions(group.command("show <name>"))
    .description("print the owner, token and remaining time of a lock, and the waiting owners")
    .action(async (name: string) => {
      await using session = await openLocks(cli);
      const lock = await session.locks.inspect(name);
      cli.report({ lock: lock ?? null }, describeLock(lock));
    });

  addClusterOptions(group.command("release <name>"))
    .description(
      "take a lock from its holder; it passes on when the holder has stopped or its time is over",
    )
    .option("--immediately", "pass it on at once, although the holder may still work")
    .action(async (name: string, flags: { readonly immediately?: boolean }) => {
      await using session = await openLocks(cli);
      cli.isWriting = true;
      const wasHeld = await session.locks.revoke(name, flags);
      cli.report({ name, wasHeld }, wasHeld ? "revoked\n" : "free\n");
    });
}

function describeLock(lock: Awaited<ReturnType<Locks["inspect"]>>): string {
  if (lock === undefined) return "free\n";
  const { owner, token = "not issued yet", remainingMs, isRevoked, waiting } = lock;
  const remaining = `${remainingMs} ms${isRevoked ? ", revoked" : ""}`;
  const others = waiting.map(nameText).join(", ") || "-";
  return `owner      ${nameText(owner)}\ntoken      ${token}\nremaining  ${remaining}\nwaiting    ${others}\n`;
}
