// Selects the `RaftNode.start` options that are plain data, which this package passes through
// unchanged, including to a worker. We list the exceptions instead of the plain options, because an
// allowlist that missed an option would still compile and would silently ignore it.

import { type AnyNodeOptions, sharedOptions } from "@quorate/raft/internal";

/** These options can't be cloned into a worker, so this package sets them up itself. */
const prepared = [
  "listen",
  "transport",
  "storage",
  "snapshots",
  "archive",
  "onEvent",
  "logger",
  "monitor",
  "clock",
  "wallClock",
  "random",
] as const;

type PlainName = Exclude<keyof typeof sharedOptions, (typeof prepared)[number]>;
export type PlainOptions = Pick<AnyNodeOptions, PlainName>;

export function plainOptionsOf(options: object): PlainOptions {
  const isPlain = (name: string) =>
    name in sharedOptions && !prepared.some((each) => each === name);
  const plain = Object.entries(options).filter(([name]) => isPlain(name));
  // The cast is safe because `startNode` has already validated the values.
  return Object.fromEntries(plain) as PlainOptions;
}
