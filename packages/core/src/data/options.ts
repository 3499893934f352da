// All options of the core with units, defaults and bounds, and their validation.

import { isConfiguration, MAX_ADDRESS_LENGTH } from "./configuration.ts";
import { invalid, RaftOptionsError } from "./errors.ts";
import { isId } from "./message-fields.ts";
import type { Configuration, NodeId } from "./types.ts";

/** Timeouts and intervals, in milliseconds of the caller's monotonic time. */
export type TimingOptions = {
  /** Minimum and maximum of the election timeout, which is chosen at random each time. Default [150, 300]. Thesis 3.4. */
  readonly electionTimeoutMs: readonly [number, number];
  /** Interval between heartbeats. Default 50; at most a third of the minimum election timeout. */
  readonly heartbeatMs: number;
  /**
   * If the disk completes no write for this long, a leader steps down, and other servers start no
   * election. Default 1000, which is longer than an ordinary slow flush. With `adaptive`, it is at
   * least twice the duration of the previous write.
   */
  readonly diskStallMs: number;
  /**
   * Extends the timeouts while timers or messages are repeatedly late, by up to 2 s for the
   * leader's delays and 2 s for this server's. An idle leader sends a fifth of its heartbeats,
   * unless lease reads are on. Default false in the core; in a node, true unless
   * `electionTimeoutMs` or `heartbeatMs` is given. Slow votes extend the timeouts in any case.
   */
  readonly adaptive: boolean;
};

/** Protections against disruptive elections and isolated leaders. Every combination is safe; see `leaderLease` for one that can stall. */
export type ProtectionOptions = {
  /** Start an election only after a majority has granted a pre-vote. Default true. Thesis 9.6. */
  readonly preVote: boolean;
  /**
   * After a message from a leader, a server refuses votes for the minimum election timeout, even if its role or term changes.
   * The target of a leadership transfer is exempt. Default true. Thesis 4.2.3.
   * Without `checkQuorum`, a leader that can send to its followers but cannot commit is never replaced.
   */
  readonly leaderLease: boolean;
  /** A leader that has no contact with a majority for the maximum election timeout steps down. Default true. Thesis 6.2. */
  readonly checkQuorum: boolean;
};

/** Options of lease reads. */
export type ReadOptions = {
  /**
   * Allow lease reads, which rely on the leader's clock. Default false: the caller must use a
   * linearizable read instead. Requires `leaderLease`. A leader has a lease only if a majority has
   * this option: only such a voter keeps its promise not to vote across a restart. Thesis 6.4.1.
   */
  readonly lease: boolean;
  /** Maximum drift between two clocks, as a fraction of elapsed time. Default 0.1; from 0 to below 1. */
  readonly maxClockDrift: number;
};

/** Limits of messages, queues and memory. */
export type LimitOptions = {
  /** Largest command in bytes; larger ones are refused. Default 1 MiB + 64 KiB. */
  readonly maxCommandBytes: number;
  /** Bytes of own proposals that are not committed yet; beyond it proposals are refused as busy. Default 64 MiB. */
  readonly maxUncommittedBytes: number;
  /** Reads that wait for confirmation; beyond it reads are refused as busy. Default 10 000. */
  readonly maxPendingReads: number;
  /** A learner that lacks more entries than this is not promoted. Default 1000. Thesis 4.2.1. */
  readonly maxPromotionLag: number;
  /** Bytes of entries in one append message; a larger entry is sent in a message of its own. Default 512 KiB. */
  readonly maxAppendBytes: number;
  /** Unacknowledged append messages to one peer. Default 64. */
  readonly maxInflightMessages: number;
  /** Unacknowledged bytes of entries to one peer. Default 8 MiB. */
  readonly maxInflightBytes: number;
  /** Bytes of committed entries handed over for application at once. Default 1 MiB. */
  readonly maxApplyBytes: number;
  /**
   * Bytes of durable, committed entries that stay in memory while a peer or the state machine lacks
   * them. Default 16 MiB.
   */
  readonly maxCachedBytes: number;
};

/** Options of automatic membership changes. */
export type MembershipOptions = {
  /**
   * Readmission of a member that restarts with another incarnation. `automatic` (the default): when the old incarnation has not responded
   * for a maximum election timeout, the leader readmits the member as a learner and promotes it when it has caught up.
   * `manual`: the member does not count until its readmission is proposed.
   */
  readonly readmission: "automatic" | "manual";
};

/** The options of one server. */
export type RaftOptions = {
  readonly id: NodeId;
  /**
   * Identifies the server's store; a new store needs a new value. The first leader is elected by **all** voters and records
   * their incarnations. From then on, votes and acknowledgements from another incarnation do not count. Without it, a server that lost
   * its disk must never restart with its old id.
   */
  readonly incarnation?: string;
  /** The members of the cluster at its first start. */
  readonly configuration: Configuration;
  /** Returns uniform random numbers in [0, 1), used for election timeouts. */
  readonly random: () => number;
  readonly timing?: Partial<TimingOptions>;
  readonly protection?: Partial<ProtectionOptions>;
  readonly reads?: Partial<ReadOptions>;
  readonly membership?: Partial<MembershipOptions>;
  readonly limits?: Partial<LimitOptions>;
  /** Check the invariants after every input and throw if one is violated. Default false; takes some time per input. */
  readonly checkInvariants?: boolean;
};

/** The options with every default filled in. */
export type CompleteOptions = Pick<RaftOptions, "id" | "configuration" | "random"> & {
  readonly incarnation: string | undefined;
  readonly timing: TimingOptions;
  readonly protection: ProtectionOptions;
  readonly reads: ReadOptions;
  readonly membership: MembershipOptions;
  readonly limits: LimitOptions;
  readonly checkInvariants: boolean;
};

const KiB = 1024;
const MiB = 1024 * KiB;

/** The default limits. */
export const defaultLimits: LimitOptions = {
  maxCommandBytes: MiB + 64 * KiB,
  maxUncommittedBytes: 64 * MiB,
  maxPendingReads: 10_000,
  maxPromotionLag: 1_000,
  maxAppendBytes: 512 * KiB,
  maxInflightMessages: 64,
  maxInflightBytes: 8 * MiB,
  maxApplyBytes: MiB,
  maxCachedBytes: 16 * MiB,
};

/** Fills in defaults. Throws a {@link RaftOptionsError} if an option is invalid. */
export function completeOptions(options: RaftOptions): CompleteOptions {
  checkRequired(options);
  const { id, incarnation, configuration, random, checkInvariants = false } = options;
  const timing = withDefaults(options.timing, {
    electionTimeoutMs: [150, 300],
    heartbeatMs: 50,
    diskStallMs: 1_000,
    adaptive: false,
  });
  const protection = withDefaults(options.protection, {
    preVote: true,
    leaderLease: true,
    checkQuorum: true,
  });
  const reads = withDefaults(options.reads, { lease: false, maxClockDrift: 0.1 });
  const membership = withDefaults(options.membership, { readmission: "automatic" });
  const limits = withDefaults(options.limits, defaultLimits);
  checkTiming(timing);
  checkReads(reads, protection);
  checkLimits(limits);
  checkConfiguration(configuration);
  return {
    id,
    incarnation,
    configuration,
    random,
    timing,
    protection,
    reads,
    membership,
    limits,
    checkInvariants,
  };
}

/** Returns each option of a group with its given value, or its default if that is undefined. Ignores other properties. */
function withDefaults<Group extends object>(
  given: Partial<Group> | undefined,
  defaults: NoInfer<Group>,
): Group {
  const group = { ...defaults };
  for (const name in group) if (given?.[name] !== undefined) group[name] = given[name];
  return group;
}

function checkTiming({ electionTimeoutMs, heartbeatMs, diskStallMs }: TimingOptions): void {
  if (!Array.isArray(electionTimeoutMs)) {
    throw invalid(
      `electionTimeoutMs is ${String(electionTimeoutMs)}`,
      "use [minimum, maximum], such as [150, 300]",
    );
  }
  const [min, max] = electionTimeoutMs;
  if (!(diskStallMs > 0))
    throw invalid(`diskStallMs is ${diskStallMs}`, "use a positive number of milliseconds");
  if (!(heartbeatMs > 0 && Number.isFinite(heartbeatMs))) {
    throw invalid(
      `heartbeatMs is ${heartbeatMs}`,
      "use a positive number of milliseconds, for example 50",
    );
  }
  if (!(min > 0 && min < max && Number.isFinite(max))) {
    throw invalid(
      `electionTimeoutMs is [${min}, ${max}]`,
      "use [minimum, maximum] with 0 < minimum < maximum, for example [150, 300]: equal bounds would split every vote",
    );
  }
  if (min < 3 * heartbeatMs) {
    throw new RaftOptionsError(
      "QUORATE_TIMEOUTS_UNSAFE",
      `minimum election timeout ${min} ms is less than 3 heartbeats of ${heartbeatMs} ms: one lost heartbeat could cause an election`,
      `use heartbeatMs ${Math.floor(min / 3)} or less, or electionTimeoutMs [${3 * heartbeatMs}, ${6 * heartbeatMs}] or more`,
    );
  }
}

function checkReads(
  { lease, maxClockDrift }: ReadOptions,
  { leaderLease }: ProtectionOptions,
): void {
  if (!(maxClockDrift >= 0 && maxClockDrift < 1)) {
    throw invalid(
      `maxClockDrift is ${maxClockDrift}`,
      "use a share of elapsed time from 0 to below 1, such as 0.1",
    );
  }
  if (lease && !leaderLease) {
    throw invalid(
      "lease reads are on, but the leader lease is off: voters could elect another leader at any time",
      "switch leaderLease on, on every server, or do without lease reads",
    );
  }
}

function checkLimits(limits: LimitOptions): void {
  for (const [name, value] of Object.entries(limits)) {
    if (!(Number.isSafeInteger(value) && value > 0)) {
      throw invalid(`${name} is ${value}`, "limits are positive integers");
    }
  }
}

function checkRequired(options: Partial<RaftOptions> | undefined): void {
  const { id, incarnation = id, configuration, random } = options ?? {};
  if (!isId(id) || !isId(incarnation))
    throw invalid("the id or incarnation is invalid", "use 1 to 256 characters");
  if (typeof random !== "function") throw invalid("random is not a function", "pass Math.random");
  if (!configuration)
    throw invalid("the configuration is missing", 'use { voters: ["n1"], learners: [] }');
}

export function checkConfiguration(configuration: Configuration): void {
  const { voters, learners, outgoing, records = [] } = configuration ?? {};
  if (!Array.isArray(voters) || !Array.isArray(learners)) {
    throw invalid(
      "the configuration has no lists of voters and learners",
      'use { voters: ["n1"], learners: [] }',
    );
  }
  if (outgoing !== undefined)
    throw invalid("the configuration is a joint one", "form a cluster with voters and learners");
  if (voters.length === 0)
    throw invalid("the configuration has no voters", "name at least one voter");
  const all = [...voters, ...learners];
  const twice = all.find((id, position) => all.indexOf(id) !== position);
  if (twice !== undefined)
    throw invalid(`"${twice}" is named twice in the configuration`, "name each server once");
  if (all.includes(""))
    throw invalid("the configuration has a server with an empty id", "give each server a name");
  // It becomes the first entry of the log, which every server must be able to read.
  if (isConfiguration({ voters, learners, records })) return;
  throw invalid(
    `the configuration has an invalid id or record, or an address of more than ${MAX_ADDRESS_LENGTH} characters`,
    "use ids of at most 256 characters, and at most one record for each member",
  );
}
