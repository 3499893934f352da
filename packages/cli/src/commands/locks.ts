// Implements `locks list`, `locks show` and `locks release`. See `../lock` for the `lock` command,
// which runs a program while holding a lock.

import type { LockInfo } from "@quorate/locks";
import type { Cli } from "../program/cli.ts";
import { openLocks } from "../lock/session.ts";
import { addClusterOptions } from "../program/options.ts";
import { durationText, tableText } from "../program/table.ts";
import { quoteName } from "../program/terminal.ts";

export function addLockCommands(cli: Cli): void {
  const group = cli.program.command("locks").description("inspect and release locks");
  addClusterOptions(group.command("list [prefix]"))
    .description("list the locks that are currently held")
    .action(async (prefix: string = "") => {
      await using session = await openLocks(cli);
      const locks: LockInfo[] = [];
      let after: string | undefined;
      do {
        const page = await session.locks.list({ prefix, after, limit: 1000 });
        locks.push(...page.locks);
        after = page.next;
      } while (after !== undefined);
      const head = ["LOCK", "OWNER", "TOKEN", "REMAINING", "WAITING"];
      const rows = locks.map((lock) => rowOf(cli, lock));
      cli.report({ locks }, await tableText(head, rows));
    });

  addClusterOptions(group.command("show <name>"))
    .description("show a lock's owner, token, remaining time and waiters")
    .action(async (name: string) => {
      await using session = await openLocks(cli);
      const lock = await session.locks.inspect(name);
      cli.report({ lock: lock ?? null }, describeLock(lock));
    });

  addClusterOptions(group.command("release <name>"))
    .description("revoke a lock; the next waiter gets it once the holder stops or its TTL expires")
    .option("--immediately", "hand the lock over immediately, even if the holder is still running")
    .action(async (name: string, { immediately }: { readonly immediately?: boolean }) => {
      await using session = await openLocks(cli);
      const wasHeld = await cli.change(() => session.locks.revoke(name, { immediately }));
      cli.report({ name, wasHeld }, wasHeld ? "revoked\n" : "free\n");
    });
}

function rowOf(cli: Cli, { name, owner, token, remainingMs, isRevoked, waiting }: LockInfo) {
  const remaining = `${durationText(remainingMs)}${isRevoked ? ", revoked" : ""}`;
  return [name, cli.nameOf(owner), token, remaining, waiting.length];
}

function describeLock(lock: LockInfo | undefined): string {
  if (lock === undefined) return "free\n";
  const { owner, token = "not issued yet", remainingMs, isRevoked, waiting } = lock;
  const remaining = `${remainingMs} ms${isRevoked ? ", revoked" : ""}`;
  const others = waiting.map(quoteName).join(", ") || "-";
  const lines = [
    `owner      ${quoteName(owner)}`,
    `token      ${token}`,
    `remaining  ${remaining}`,
    `waiting    ${others}`,
  ];
  return `${lines.join("\n")}\n`;
}
