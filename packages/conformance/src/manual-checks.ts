// The rules that no test can check through an adapter's interface. Each suite prints its list at
// the end of the run, so that passing isn't mistaken for following every rule.
//
// When you add a rule to the adapter guide or to an interface, either test it or add it here.

import type { Suite } from "./harness.ts";

const LAZY_FACTORY =
  "Creating the adapter doesn't open files or sockets, because `config check` creates it too.";

const rules = {
  store: [
    "`findLostFile` reports a file that another program has deleted, moved or replaced.",
    "Running out of file descriptors delays a write or fails it with QUORATE_STORAGE_FULL.",
    "Files from a different version of the adapter are rejected with QUORATE_VERSION_MISMATCH.",
    LAZY_FACTORY,
  ],
  codec: [
    "`decode` still accepts the messages of every earlier `version`.",
    "`decode` uses bounded time and memory, even for input that's crafted to attack your format.",
    LAZY_FACTORY,
  ],
  transport: [
    "Bulk data on the `append` and `snapshot` lanes doesn't delay the `control` lane.",
    "The `control` lane carries messages of at least 16 KiB.",
    "`maxMessageBytes` never changes, and a network or codec with a lower limit is rejected.",
    "Unknown senders get a bounded amount of memory, and never at the expense of peers.",
    "Strings from a remote sender go through `printable` before they're logged or put in events.",
    "A failure that no retry can fix is reported in a `transportFailed` event.",
    "`isRemote` is only false if the transport knows that it can't reach another host.",
    LAZY_FACTORY,
  ],
  archive: [
    "`list` rejects if a later page of the listing fails, rather than ending early.",
    "`whyNoWitness` is set if a listing could miss another host's object. Wrappers pass it on.",
    "`put` streams an object instead of buffering it, and resolves once the server has flushed it.",
    "`name` doesn't include credentials.",
    "An idle archive doesn't keep the process alive.",
    "The archive is wrapped in `portable` if it'll be used with `openDatabase`.",
    LAZY_FACTORY,
  ],
};

/** Adds the rules for one kind of adapter to the suite's summary. */
export function listManualChecks(
  { notChecked }: Pick<Suite<unknown, unknown>, "notChecked">,
  adapter: keyof typeof rules,
): void {
  const lines = rules[adapter].map((rule) => `  * ${rule}`);
  notChecked(["the following rules, so review your code for them.", ...lines].join("\n"));
}
