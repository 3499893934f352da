// Shared setup for tests of the `peers` option: a fresh fleet for each test, plus common options.

import { afterEach, beforeEach } from "vitest";
import { addressOf, Fleet, type InstanceOptions } from "./fleet.ts";
import { startMember } from "./member.ts";

/** The current test's fleet. */
export let fleet: Fleet;

/** Gives each test a fresh `fleet`. Call this once at the top of the test file. */
export function useFleet(): void {
  beforeEach(() => {
    fleet = new Fleet(startMember);
  });
  afterEach(() => fleet.crash());
}

export const ALONE = { peers: undefined, voters: undefined, transport: undefined };

/** Returns options that set `peers` to a static list of these instances' addresses. */
export function listing(...numbers: readonly number[]): InstanceOptions {
  return { peers: numbers.map(addressOf) };
}
