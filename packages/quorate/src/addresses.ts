// Reads from the options of `start` where the other instances are.

import type { OwnOptions } from "./options.ts";

/** An environment variable holds a list as one string with commas. */
export function splitList(value: string | readonly string[]): string | readonly string[] {
  if (typeof value !== "string") return value;
  return value.includes(",") ? value.split(",").map((each) => each.trim()) : value.trim();
}

/**
 * Returns the option `listen` for `startNode`, where a port means all interfaces. TCP without a
 * secret is not protected, so it listens only on loopback.
 */
export function listenOf(options: OwnOptions): string | number | undefined {
  const { listen, peers = [], secret, transport } = options;
  const isPort = /^\d+$/.test(String(listen));
  if (secret !== undefined || transport !== undefined) return isPort ? Number(listen) : listen;
  if (isPort) return `127.0.0.1:${listen}`;
  const [only, ...others] = [splitList(peers)].flat();
  return listen ?? (others.length === 0 ? only : undefined);
}

/** Returns all addresses that the node dials or listens at. A node that runs alone has none. */
export function addressesOf(options: OwnOptions): readonly string[] {
  const { peers, members } = options;
  if (peers === undefined && members === undefined) return [];
  const named = Object.values(members ?? {}).map((member) =>
    typeof member === "string" ? member : member?.peer,
  );
  // `startNode` rejects a member without an address.
  const all = [splitList(peers ?? []), named, listenOf(options)].flat();
  return all.filter((each) => typeof each === "string");
}

export function isLoopback(address: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/.test(address);
}
