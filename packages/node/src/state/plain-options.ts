// The options of `RaftNode.start` that are plain data. They pass through this package, also into a
// worker. They are found by exclusion: a list that lacked one would compile, and ignore it.

import { type AnyNodeOptions, sharedOptions } from "@quorate/raft/internal";

/** This package prepares these options itself, because a worker cannot receive a copy of them. */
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
  // `startNode` has checked the values.
  return Object.fromEntries(plain) as PlainOptions;
}
