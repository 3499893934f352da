// The set-up that the tests of `peers` share: a new fleet for each test, and the usual options.

import { afterEach, beforeEach } from "vitest";
import { addressOf, Fleet, type InstanceOptions } from "./fleet.ts";
import { startMember } from "./member.ts";

/** The fleet of the running test. */
export let fleet: Fleet;

/** Call it once at the top of a test file. */
export function useFleet(): void {
  beforeEach(() => {
    fleet = new Fleet(startMember);
  });
  afterEach(() => fleet.crash());
}

export const ALONE = { peers: undefined, voters: undefined, transport: undefined };

/** Returns the options of an instance that lists these instances. */
export function listing(...numbers: readonly number[]): InstanceOptions {
  return { peers: numbers.map(addressOf) };
}
