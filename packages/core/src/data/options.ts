// The options of the core. Each group has a type, and below it a table with the default and the
// bounds of each option. To add an option, add a field and a row: the compiler requires both. It
// then requires the option's line of help in core-options.ts of @quorate/raft, through which nodes,
// `start` and the command line offer the option.

import { isConfiguration, MAX_ADDRESS_LENGTH } from "./configuration.ts";
import { invalid, RaftOptionsError } from "./errors.ts";
import { idRule, isId } from "./message-fields.ts";
import type { Configuration, NodeId } from "./types.ts";

const KiB = 1024;
const MiB = 1024 * KiB;

/** The default of one option, its check, and the hint in the error if the check fails. */
type Rule<Value> = {
  readonly default: Value;
  readonly isValid: (value: unknown) => boolean;
  readonly hint: string;
};

type Rules<Group> = { readonly [Name in keyof Group]: Rule<Group[Name]> };

/** Timeouts and intervals, in milliseconds of the caller's monotonic time. */
export type TimingOptions = {
  /**
   * Minimum and maximum of the election timeout, which is chosen at random each time. Default [150,
   * 300]. Thesis 3.4.
   */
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
   * Extends the timeouts while timers or messages are repeatedly late: by up to 2 s for the
   * leader's delays, and 2 s for this server's. An idle leader sends a fifth of its heartbeats.
   * Slow votes extend the timeouts even without this option.
   *
   * Default false in the core. In a node it is true unless `electionTimeoutMs` or `heartbeatMs` is
   * given.
   */
  readonly adaptive: boolean;
};

const timingRules: Rules<TimingOptions> = {
  electionTimeoutMs: {
    default: [150, 300],
    isValid: isRange,
    hint:
      "use [minimum, maximum] with 0 < minimum < maximum, for example [150, 300]: " +
      "equal bounds would split every vote",
  },
  heartbeatMs: {
    default: 50,
    isValid: (value) => isPositive(value) && Number.isFinite(value),
    hint: "use a positive number of milliseconds, for example 50",
  },
  diskStallMs: {
    default: 1_000,
    isValid: isPositive,
    hint: "use a positive number of milliseconds",
  },
  adaptive: flag(false),
};

/** Protections against disruptive elections and isolated leaders. Every combination is safe. */
export type ProtectionOptions = {
  /**
   * Start an election only after a majority has granted a pre-vote. Default true. Thesis 9.6. With
   * an `incarnation`, the first election of a cluster always has pre-votes. So has the election of
   * a server that knows of its removal.
   */
  readonly preVote: boolean;
  /**
   * After a message from a leader, a server rejects votes for the minimum election timeout, even if
   * its role or term changes. The target of a leadership transfer is exempt. Default true. Thesis
   * 4.2.3. Without `checkQuorum`, a leader that can send to its followers but cannot commit is
   * never replaced.
   */
  readonly leaderLease: boolean;
  /**
   * A leader that has no contact with a majority for the maximum election timeout steps down.
   * Default true. Thesis 6.2.
   */
  readonly checkQuorum: boolean;
};

const protectionRules: Rules<ProtectionOptions> = {
  preVote: flag(true),
  leaderLease: flag(true),
  checkQuorum: flag(true),
};

/** Options of lease reads. */
export type ReadOptions = {
  /**
   * The maximum drift of two clocks, as a fraction of elapsed time below 1. This server leaves that
   * share of each of its leases unused. Default 0.1.
   */
  readonly maxClockDrift: number;
};

const readRules: Rules<ReadOptions> = {
  maxClockDrift: {
    default: 0.1,
    isValid: (value) => typeof value === "number" && value >= 0 && value < 1,
    hint: "use a fraction of elapsed time from 0 to below 1, such as 0.1",
  },
};

/** Limits of messages, queues and memory. */
export type LimitOptions = {
  /** The largest command in bytes. Larger commands are rejected. Default 1 MiB + 64 KiB. */
  readonly maxCommandBytes: number;
  /** The largest encoded configuration that a change may produce. Default 1 MiB. */
  readonly maxConfigurationBytes: number;
  /** Bytes of uncommitted proposals, beyond which a leader is `busy`. Default 64 MiB. */
  readonly maxUncommittedBytes: number;
  /** Reads that wait for confirmation. Further reads are rejected as `busy`. Default 10,000. */
  readonly maxPendingReads: number;
  /** A learner that lacks more entries than this is not promoted. Default 1000. Thesis 4.2.1. */
  readonly maxPromotionLag: number;
  /** Bytes of entries in one append message. A larger entry is sent alone. Default 512 KiB. */
  readonly maxAppendBytes: number;
  /** Unacknowledged append messages to one peer. Default 64. */
  readonly maxInflightMessages: number;
  /** Unacknowledged bytes of entries to one peer. Default 8 MiB. */
  readonly maxInflightBytes: number;
  /** Bytes of entries in one `Ready.committed`. A larger entry comes alone. Default 1 MiB. */
  readonly maxApplyBytes: number;
  /**
   * Bytes of durable, committed entries that stay in memory while a peer or the state machine lacks
   * them. Default 16 MiB.
   */
  readonly maxCachedBytes: number;
};

const limitRules: Rules<LimitOptions> = {
  maxCommandBytes: limit(MiB + 64 * KiB),
  maxConfigurationBytes: limit(MiB),
  maxUncommittedBytes: limit(64 * MiB),
  maxPendingReads: limit(10_000),
  maxPromotionLag: limit(1_000),
  maxAppendBytes: limit(512 * KiB),
  maxInflightMessages: limit(64),
  maxInflightBytes: limit(8 * MiB),
  maxApplyBytes: limit(MiB),
  maxCachedBytes: limit(16 * MiB),
};

/** The limits of a server whose option `limits` is not given. */
export const defaultLimits: LimitOptions = completeGroup(limitRules, {});

/** Options of automatic membership changes. */
export type MembershipOptions = {
  /**
   * How a member that restarts with another incarnation is readmitted.
   *
   * - `automatic` (default): the leader waits until the old incarnation has been silent for a
   *   maximum election timeout. It then readmits the member as a learner, and promotes it when it
   *   has caught up.
   * - `manual`: the member does not count until the caller proposes its readmission.
   */
  readonly readmission: "automatic" | "manual";
};

const membershipRules: Rules<MembershipOptions> = {
  readmission: {
    default: "automatic",
    isValid: (value) => value === "automatic" || value === "manual",
    hint: 'use "automatic" or "manual"',
  },
};

/** The options of one server. */
export type RaftOptions = {
  readonly id: NodeId;
  /**
   * Identifies the server's store; a new store needs a new value. The first leader is elected by
   * all voters and records their incarnations. From then on, votes and acknowledgements from
   * another incarnation do not count.
   *
   * Without this option, a server that lost its disk must never restart with its old id.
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
  /**
   * True if the driver offers and claims tickets, with which one of two voters continues alone.
   * A leader without this option drops the ticket of its configuration. Default false.
   */
  readonly witness?: boolean;
  /** Checks the invariants after every input, which is slower. Default false. */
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
  readonly witness: boolean;
  readonly checkInvariants: boolean;
};

type GroupName = "timing" | "protection" | "reads" | "membership" | "limits";

/** The rules of all options by group. A node checks its own options with them. */
export const optionRules: { readonly [Name in GroupName]: Rules<CompleteOptions[Name]> } = {
  timing: timingRules,
  protection: protectionRules,
  reads: readRules,
  membership: membershipRules,
  limits: limitRules,
};

/** Fills in the defaults. Throws a {@link RaftOptionsError} if an option is invalid. */
export function completeOptions(options: RaftOptions): CompleteOptions {
  checkRequired(options);
  const complete = {
    id: options.id,
    incarnation: options.incarnation,
    configuration: options.configuration,
    random: options.random,
    ...completeTuning(options),
    witness: options.witness === true,
    checkInvariants: options.checkInvariants ?? false,
  };
  checkConfiguration(complete.configuration);
  return complete;
}

/** Like `completeOptions`, for the groups alone. A node calls it before it opens its store. */
export function completeTuning(
  options: Pick<RaftOptions, GroupName>,
): Pick<CompleteOptions, GroupName> {
  const tuning = {
    timing: completeGroup(timingRules, options.timing),
    protection: completeGroup(protectionRules, options.protection),
    reads: completeGroup(readRules, options.reads),
    membership: completeGroup(membershipRules, options.membership),
    limits: completeGroup(limitRules, options.limits),
  };
  checkCombinations(tuning);
  return tuning;
}

/** Checks the given options of a group, and fills in the rest. Ignores unknown properties. */
function completeGroup<Group>(
  rules: Rules<Group>,
  given: Partial<NoInfer<Group>> | undefined,
): Group {
  const group: Partial<Group> = {};
  for (const name in rules) {
    const rule = rules[name];
    const value = given?.[name];
    if (value !== undefined && !rule.isValid(value)) {
      const shown = Array.isArray(value) ? `[${value.join(", ")}]` : String(value);
      throw invalid(`${name} is ${shown}`, rule.hint);
    }
    group[name] = value ?? rule.default;
  }
  // The table has a rule for every option, so the loop has set them all.
  return group as Group;
}

function checkCombinations({ timing }: Pick<CompleteOptions, GroupName>): void {
  const { heartbeatMs } = timing;
  const [min] = timing.electionTimeoutMs;
  if (min < 3 * heartbeatMs) {
    throw new RaftOptionsError(
      "QUORATE_OPTIONS_INVALID",
      `minimum election timeout ${min} ms is less than 3 heartbeats of ${heartbeatMs} ms: ` +
        "one lost heartbeat could cause an election",
      `use heartbeatMs ${Math.floor(min / 3)} or less, ` +
        `or electionTimeoutMs [${3 * heartbeatMs}, ${6 * heartbeatMs}] or more`,
      { reason: "timeouts" },
    );
  }
}

function checkRequired(options: Partial<RaftOptions> | undefined): void {
  const { id, incarnation = id, configuration, random } = options ?? {};
  if (!isId(id) || !isId(incarnation)) {
    throw invalid("the id or incarnation is invalid", `use ${idRule}`);
  }
  if (typeof random !== "function") throw invalid("random is not a function", "pass Math.random");
  if (!configuration) {
    throw invalid("the configuration is missing", 'use { voters: ["n1"], learners: [] }');
  }
}

/** Throws a {@link RaftOptionsError} unless a cluster can start with this configuration. */
export function checkConfiguration(configuration: Configuration): void {
  const { voters, learners, outgoing, ticket, records = [] } = configuration ?? {};
  if (!Array.isArray(voters) || !Array.isArray(learners)) {
    throw invalid(
      "the configuration has no lists of voters and learners",
      'use { voters: ["n1"], learners: [] }',
    );
  }
  if (outgoing !== undefined) {
    throw invalid(
      "the configuration is a joint one",
      "bootstrap a cluster with voters and learners",
    );
  }
  if (ticket !== undefined) {
    throw invalid("the configuration has a ticket", "pass it to offerTicket of the leader");
  }
  if (voters.length === 0) {
    throw invalid("the configuration has no voters", "name at least one voter");
  }
  const all = [...voters, ...learners];
  const twice = all.find((id, position) => all.indexOf(id) !== position);
  if (twice !== undefined) {
    throw invalid(`"${twice}" is named twice in the configuration`, "name each server once");
  }
  if (all.includes("")) {
    throw invalid("the configuration has a server with an empty id", "give each server a name");
  }
  // It becomes the first entry of the log, which every server must be able to read.
  if (isConfiguration({ voters, learners, records })) return;
  throw invalid(
    "the configuration has an invalid id or record, " +
      `or an address of more than ${MAX_ADDRESS_LENGTH} characters`,
    `use at most one record for each member, and ids that are ${idRule}`,
  );
}

function flag(byDefault: boolean): Rule<boolean> {
  const isValid = (value: unknown) => typeof value === "boolean";
  return { default: byDefault, isValid, hint: "use true or false" };
}

function limit(byDefault: number): Rule<number> {
  const isValid = (value: unknown) => Number.isSafeInteger(value) && isPositive(value);
  return { default: byDefault, isValid, hint: "limits are positive integers" };
}

function isPositive(value: unknown): value is number {
  return typeof value === "number" && value > 0;
}

function isRange(value: unknown): boolean {
  if (!Array.isArray(value) || value.length !== 2) return false;
  const [min, max]: readonly unknown[] = value;
  return isPositive(min) && isPositive(max) && min < max && Number.isFinite(max);
}
