// Describes how each phase of a run advances virtual time.

export type Limit = {
  readonly limitMs: number;
  /** The property to report if the limit is exceeded. Defaults to `liveness`. */
  readonly property?: string;
  readonly finding: () => string;
};

/**
 * Runs the simulation until `condition` is true. Fails with the message from `finding` if that
 * takes longer than `limitMs`.
 */
export type RunUntil = (condition: () => boolean, limit: Limit) => Promise<void>;
