// Replaces the global clock and random number generators while a command or query is running.
// Otherwise a run couldn't be reproduced from its seed.

import type { Random } from "@quorate/contracts";

type Sources = { readonly wallTime: () => number; readonly random: Random };
type Replacement = readonly [owner: object, name: string, value: unknown];

/**
 * Returns a wrapper that runs synchronous code with seeded globals and then restores the originals.
 */
export function withSeededGlobals(sources: Sources): <T>(run: () => T) => T {
  const replacements = replacementsFor(sources);
  return (run) => {
    const restorers = replacements.map(replace);
    try {
      return run();
    } finally {
      for (const restore of restorers) restore();
    }
  };
}

function replacementsFor({ wallTime, random }: Sources): readonly Replacement[] {
  const RealDate = Date;
  const now = () => Math.floor(wallTime());
  const SeededDate = new Proxy(RealDate, {
    construct: (target, given, newTarget) =>
      Reflect.construct(target, given.length === 0 ? [now()] : given, newTarget),
    apply: () => new RealDate(now()).toString(),
  });
  return [
    [RealDate, "now", now],
    [globalThis, "Date", SeededDate],
    [Math, "random", random],
    [crypto, "randomUUID", () => randomUuid(random)],
    [crypto, "getRandomValues", (array: ArrayBufferView) => fill(array, random)],
  ];
}

/** Replaces a property and returns a function that restores it. */
function replace([owner, name, value]: Replacement): () => void {
  const original = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, { value, configurable: true, writable: true });
  return () => {
    // The `crypto` methods are inherited from its prototype, so deleting the override restores
    // them.
    if (original === undefined) Reflect.deleteProperty(owner, name);
    else Object.defineProperty(owner, name, original);
  };
}

/** Returns a version 4 UUID. */
function randomUuid(random: Random): string {
  return "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replaceAll(/[xy]/g, (placeholder) => {
    const digit = Math.floor(random() * 16);
    return (placeholder === "x" ? digit : 8 + (digit % 4)).toString(16);
  });
}

function fill(array: ArrayBufferView, random: Random): ArrayBufferView {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (let at = 0; at < bytes.length; at += 1) {
    bytes[at] = Math.floor(random() * 256);
  }
  return array;
}
