// Counts the situations inside the engine that the simulation exists for. A simulation that no
// longer reaches them would pass without testing anything.

import { SqlEngine } from "../../src/engine/sql-engine.ts";
import { Checkpoints } from "../../src/replication/checkpoints.ts";
import { PendingWrites } from "../../src/replication/pending-writes.ts";
import { Spool } from "../../src/replication/spool.ts";
import { Versions } from "../../src/replication/versions.ts";
import type { Node } from "./bank.ts";
import type { World } from "./world.ts";

export const situations = {
  undo: "undos of pending frames",
  interruption: "undos in a large transaction",
  trim: "trims of a WAL with pending frames",
  install: "installs of a newer file",
  spool: "snapshots with parts of a transaction",
  overload: "calls during an overload",
  leaderLease: "reads under a lease at a leader",
  followerLease: "reads under a lease at a follower",
};

/** Returns the function that ends the counting. */
export function countSituations(world: World): () => void {
  const countIf = (hasOccurred: boolean, name: string): void => {
    if (hasOccurred) world.count(name);
  };
  const restorers = [
    before(Versions.prototype, "undo", (self) => countIf(hasPending(self), situations.undo)),
    before(Versions.prototype, "dropFrames", (self) => countIf(hasPending(self), situations.trim)),
    before(PendingWrites.prototype, "undo", (self) =>
      countIf(self.isSpreading, situations.interruption),
    ),
    before(Spool.prototype, "retain", (self) => countIf(self.count > 0, situations.spool)),
    before(SqlEngine.prototype, "restore", (self) =>
      countIf(self.summary.catalog.isCreated, situations.install),
    ),
    countOverloads(world),
  ];
  return () => restorers.forEach((restore) => restore());
}

/** Counts the reads that this node serves without a message while faults strike. */
export function countLocalReads(node: Node, world: World): void {
  const tryAdmitLocalRead = node.tryAdmitLocalRead.bind(node);
  node.tryAdmitLocalRead = (consistency) => {
    const isLocal = tryAdmitLocalRead(consistency);
    const isLeader = node.machine.layer.leadingTerm !== undefined;
    const situation = isLeader ? situations.leaderLease : situations.followerLease;
    if (isLocal && world.isFaulty) world.count(situation);
    return isLocal;
  };
}

function hasPending({ pending, committed }: Versions): boolean {
  return pending.header.frameCount > committed.header.frameCount;
}

/** Calls `observe` before each call of a method. Returns the function that undoes this. */
function before<Name extends string, Self extends Record<Name, (...args: never[]) => unknown>>(
  prototype: Self,
  name: Name,
  observe: (self: Self) => void,
): () => void {
  const original = prototype[name];
  function observed(this: Self, ...args: never[]): unknown {
    observe(this);
    return original.apply(this, args);
  }
  Object.assign(prototype, { [name]: observed });
  return () => void Object.assign(prototype, { [name]: original });
}

function countOverloads(world: World): () => void {
  const { prototype } = Checkpoints;
  const original = Object.getOwnPropertyDescriptor(prototype, "isOverloaded") ?? {};
  function get(this: Checkpoints): boolean {
    const isOverloaded = original.get?.call(this) === true;
    if (isOverloaded) world.count(situations.overload);
    return isOverloaded;
  }
  Object.defineProperty(prototype, "isOverloaded", { get });
  return () => void Object.defineProperty(prototype, "isOverloaded", original);
}
