// Send each e-mail at least once, under one key. A command cannot do IO, so it stores the e-mail
// with its other writes. One node sends it, and deletes it afterwards.

import { setTimeout as pause } from "node:timers/promises";
import { defineState, locks, rejection, start, type StateNode, table } from "quorate";

export type Mail = { readonly to: string; readonly subject: string };
/** Pass `key` as the provider's idempotency key: the provider then drops a duplicate. */
export type Send = (mail: Mail, options: { key: string; signal: AbortSignal }) => Promise<void>;

const accounts = defineState({
  tables: { users: table<true>("users"), outbox: table<Mail>("outbox") },
  commands: {
    signUp({ users, outbox }, email: string) {
      if (users.has(email)) return rejection("USER_EXISTS");
      users.set(email, true);
      // Only one run of a command takes effect, so the e-mail has only one key.
      outbox.set(crypto.randomUUID(), { to: email, subject: "Welcome" });
      return email;
    },
    sent: ({ outbox }, key: string) => outbox.delete(key),
  },
  queries: {
    unsent: ({ outbox }, { after }: { after?: string | undefined }) => outbox.page({ after }),
  },
});

export const state = { accounts, locks: locks.state };
type Node = StateNode<typeof state>;

/** Sends e-mails while this node has the lock, until it stops. Every node runs it. */
export async function runOutbox(node: Node, send: Send): Promise<void> {
  // The lock avoids most duplicates. The key makes the remaining ones harmless.
  for await (const { signal } of locks(node).lead("outbox", { ttlMs: 3000 })) {
    while (!signal.aborted) {
      await sendAll(node, send, signal).catch((error: unknown) => {
        if (!signal.aborted) console.error("The outbox waits:", error);
      });
      await pause(1000, undefined, { signal }).catch(() => {});
    }
  }
}

async function sendAll(node: Node, send: Send, lock: AbortSignal): Promise<void> {
  let after: string | undefined;
  do {
    const page = await node.read.accounts.unsent({ after }, { signal: lock });
    for (const [key, mail] of page.entries) {
      try {
        // Without a time limit, one request that hangs would stop all e-mails.
        await send(mail, { key, signal: AbortSignal.any([lock, AbortSignal.timeout(30_000)]) });
        // After a crash at this line, another node sends the e-mail again, under the same key.
        await node.call.accounts.sent(key, { signal: lock });
      } catch (error) {
        if (lock.aborted) return;
        // An e-mail that fails must not hold back the others. It stays for the next round.
        console.error(`The e-mail ${key} stays in the outbox:`, error);
      }
    }
    after = page.next;
  } while (after !== undefined);
}

if (import.meta.main) {
  const node = await start({ state, data: ":memory:" });
  await node.call.accounts.signUp("ada@example.org");
  void runOutbox(node, async ({ to, subject }, { key }) => {
    console.log(`${subject} to ${to}, under the key ${key}`);
  });
  for await (const { entries } of node.watch.accounts.unsent({})) {
    if (entries.length === 0) break;
  }
  await node.close();
}
