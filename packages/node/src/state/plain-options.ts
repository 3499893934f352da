// The options of `RaftNode.start` that are plain data. They pass through this package, also into a
// worker. They are found by exclusion: a list that lacked one would compile, and ignore it.

import { type AnyNodeOptions, sharedOptions } from "@quorate/raft/internal";

const ofAdapters = ["listen", "transport", "storage", "snapshots", "archive"] as const;
const withFunctions = ["onEvent", "logger", "monitor", "clock", "wallClock", "random"] as const;
/** This package prepares these options itself, because a worker cannot receive a copy of them. */
const prepared = [...ofAdapters, ...withFunctions];

type PlainName = Exclude<keyof typeof sharedOptions, (typeof prepared)[number]>;
export type PlainOptions = Pick<AnyNodeOptions, PlainName>;

export function plainOptionsOf(options: object): PlainOptions {
  const plain = copyByName(options, sharedOptions);
  for (const name of prepared) delete plain[name];
  // `startNode` has checked the values.
  return plain as PlainOptions;
}

/** Copies the options in `table`. A spread would drop inherited ones, such as a class's getters. */
export function copyByName(options: object, table: object = {}): Record<string, unknown> {
  const names = Object.keys(table).filter((name) => name in options);
  return Object.fromEntries(names.map((name) => [name, Reflect.get(options, name)]));
}
