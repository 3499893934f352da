// A transactional outbox that sends each email at least once, always with the same idempotency key.
// Commands can't do I/O, so the email is stored atomically with the command's other writes. One
// node then sends it and deletes it from the outbox.

import { setTimeout as pause } from "node:timers/promises";
import { defineState, locks, rejection, start, type StateNode, table } from "quorate";

export type Mail = { readonly to: string; readonly subject: string };
/** Pass `key` to your email provider as the idempotency key, so that it can drop duplicates. */
export type Send = (mail: Mail, options: { key: string; signal: AbortSignal }) => Promise<void>;

const accounts = defineState({
  tables: { users: table<true>("users"), outbox: table<Mail>("outbox") },
  commands: {
    signUp({ users, outbox }, email: string) {
      if (users.has(email)) return rejection("USER_EXISTS");
      users.set(email, true);
      // A random key is safe here, because only one execution of a command ever takes effect.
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

/** Sends emails whenever this node holds the lock, until the node stops. Run this on every node. */
export async function runOutbox(node: Node, send: Send): Promise<void> {
  // The lock prevents most duplicates, and the idempotency key makes the rest harmless.
  for await (const { signal } of locks(node).lead("outbox", { ttlMs: 3000 })) {
    while (!signal.aborted) {
      await sendAll(node, send, signal).catch((error: unknown) => {
        if (!signal.aborted) console.error("Couldn't process the outbox, will retry:", error);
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
        // Use a timeout so that one hung request can't block all the other emails.
        await send(mail, { key, signal: AbortSignal.any([lock, AbortSignal.timeout(30_000)]) });
        // If we crash here, another node will send the email again with the same key.
        await node.call.accounts.sent(key, { signal: lock });
      } catch (error) {
        if (lock.aborted) return;
        // Don't let one failed email hold up the others. It stays in the outbox for the next pass.
        console.error(`Couldn't send email ${key}, will retry:`, error);
      }
    }
    after = page.next;
  } while (after !== undefined);
}

if (import.meta.main) {
  const node = await start({ state, data: ":memory:" });
  await node.call.accounts.signUp("ada@example.org");
  void runOutbox(node, async ({ to, subject }, { key }) => {
    console.log(`sent "${subject}" to ${to} with idempotency key ${key}`);
  });
  for await (const { entries } of node.watch.accounts.unsent({})) {
    if (entries.length === 0) break;
  }
  await node.close();
}
