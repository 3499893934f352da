// Defines the delays that `--delays` adds to simulate separate hosts with cloud disks.

export interface Delays {
  /** The time added to every fsync. */
  readonly syncMs: number;
  /** The time added to every network round trip, half in each direction. */
  readonly roundTripMs: number;
}

export const deployedDelays: Delays = { syncMs: 1, roundTripMs: 0.5 };

export function describeDelays({ syncMs, roundTripMs }: Delays): string {
  return `${syncMs} ms added to every fsync and ${roundTripMs} ms to every round trip`;
}
