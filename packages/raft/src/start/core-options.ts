// The options `raft` and `limits`, which a node passes on to its core. Their types, names and
// checks derive from the core. This file adds their help, which a bundle of the core need not load.

import { QuorateError, type StoreIdentity } from "@quorate/contracts";
import {
  type MessageCapacity,
  type OptionRow,
  type OptionTable,
  row,
} from "@quorate/contracts/internal";
import {
  type LimitOptions,
  type MembershipOptions,
  type ProtectionOptions,
  type RaftOptions,
  RaftOptionsError,
  type ReadOptions,
  type TimingOptions,
} from "@quorate/core";
import { completeTuning, defaultLimits, optionRules } from "@quorate/core/internal";
import type { MembersOptions } from "../members/peers/peer-options.ts";
import { initialConfiguration, placementOf } from "../members/peers/placement.ts";

/** The core's options in one flat object. Each option but `adaptive` has the core's default. */
export type RaftTuning = Partial<
  TimingOptions & ProtectionOptions & ReadOptions & MembershipOptions
>;

/**
 * The limits of a node's queues and messages, with the core's defaults. The node lowers
 * `maxCommandBytes` to the size that fits into a message of the transport after encoding.
 */
export type NodeLimits = Partial<Omit<LimitOptions, HiddenLimit>>;

type Groups = { readonly raft?: RaftTuning; readonly limits?: NodeLimits };

/** The options of a node from which the options of its core follow. */
type Source = Groups &
  MembersOptions & {
    readonly random?: RaftOptions["random"];
    readonly witness?: boolean | undefined;
  };

/**
 * The limits of the core that neither a node nor the configuration file offers. `coreOptions` sets
 * the first two to fit the transport. The others set the size of the pieces in which the driver
 * works.
 */
type HiddenLimit = "maxAppendBytes" | "maxConfigurationBytes" | "maxApplyBytes" | "maxCachedBytes";

type Rule = Omit<typeof optionRules.timing.adaptive, "default"> & { readonly default: unknown };
type Kind = Pick<OptionRow, "json" | "argument"> & {
  /** A node's own rule, for a value that the core accepts. */
  readonly bounds?: Omit<Rule, "default">;
};

/** The core accepts any time, but a time beyond these bounds is in the wrong unit. */
const duration = { type: "number", minimum: 1, maximum: 3_600_000 };
const bounds: Omit<Rule, "default"> = {
  isValid: (value) =>
    [value].flat().every((ms) => Number(ms) >= duration.minimum && Number(ms) <= duration.maximum),
  hint: `use milliseconds from ${duration.minimum} to ${duration.maximum}`,
};
const milliseconds: Kind = { json: duration, argument: "ms", bounds };
const range: Kind = {
  json: { type: "array", items: [duration, duration], minItems: 2, maxItems: 2 },
  argument: "min,max",
  bounds,
};
const share: Kind = {
  json: { type: "number", minimum: 0, exclusiveMaximum: 1 },
  argument: "share",
};
/** The flag takes an argument, so that it can also turn the option off. */
const onOrOff: Kind = { json: { type: "boolean" }, argument: "true|false" };
const count: Kind = row.wholeNumber({ from: 1 });

const { timing, protection, reads, membership, limits } = optionRules;

export const tuningOptions: OptionTable<keyof RaftTuning> = {
  electionTimeoutMs: rowOf(timing.electionTimeoutMs, range, "election timeout range"),
  heartbeatMs: rowOf(timing.heartbeatMs, milliseconds, "interval between leader heartbeats"),
  adaptive: rowOf(
    { ...timing.adaptive, default: undefined },
    onOrOff,
    "extend timeouts when overloaded and send fewer heartbeats when idle " +
      "(default: true, unless you set the election timeout or heartbeat interval)",
  ),
  preVote: rowOf(
    protection.preVote,
    onOrOff,
    "check for majority support before starting an election",
  ),
  leaderLease: rowOf(
    protection.leaderLease,
    onOrOff,
    "refuse to vote while in contact with a leader",
  ),
  checkQuorum: rowOf(
    protection.checkQuorum,
    onOrOff,
    "step down as leader after losing contact with a majority",
  ),
  maxClockDrift: rowOf(
    reads.maxClockDrift,
    share,
    "maximum clock drift between nodes, as a fraction of elapsed time",
  ),
  diskStallMs: rowOf(
    timing.diskStallMs,
    milliseconds,
    "stop a node from leading if its disk writes stall for this long",
  ),
  readmission: rowOf(
    membership.readmission,
    { json: { type: "string", enum: ["automatic", "manual"] } },
    "how to readmit a member that lost its data; manual requires running members readmit",
  ),
};

export const limitOptions: OptionTable<keyof NodeLimits> = {
  maxCommandBytes: limitOf("maxCommandBytes", "maximum size of a call or log entry"),
  maxUncommittedBytes: limitOf("maxUncommittedBytes", "maximum total size of uncommitted writes"),
  maxPendingReads: limitOf("maxPendingReads", "maximum reads waiting for quorum confirmation"),
  maxInflightMessages: limitOf("maxInflightMessages", "maximum unacknowledged messages per peer"),
  maxInflightBytes: limitOf("maxInflightBytes", "maximum unacknowledged log bytes per peer"),
  maxPromotionLag: limitOf(
    "maxPromotionLag",
    "how many entries a learner can be behind and still be promoted",
  ),
};

/** Returns the options for the core of a node. */
export function coreOptions(
  options: Source,
  { nodeId, incarnation }: StoreIdentity,
  capacity: MessageCapacity,
): RaftOptions {
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = options.limits ?? {};
  return {
    id: nodeId,
    incarnation,
    configuration: initialConfiguration(placementOf(options), nodeId),
    random: options.random ?? Math.random,
    witness: options.witness === true,
    ...coreGroups(options.raft),
    limits: {
      ...options.limits,
      maxCommandBytes: Math.min(maxCommandBytes, capacity.commandBytes),
      maxConfigurationBytes: capacity.commandBytes,
      maxAppendBytes: capacity.appendBytes,
    },
  };
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` if the options in `raft` contradict each other.
 * The core would check them only after the node has opened its store.
 */
export function checkCoreOptions(options: Groups): void {
  try {
    completeTuning(coreGroups(options.raft));
  } catch (error) {
    if (!(error instanceof RaftOptionsError)) throw error;
    const { code, message, hint, details } = error;
    throw new QuorateError({ code, message, hint, details: { ...details, option: "raft" } });
  }
}

/** Each group of the core gets the whole flat object, and picks its own options from it. */
function coreGroups(tuning: RaftTuning = {}) {
  const hasDefaultTimeouts =
    tuning.electionTimeoutMs === undefined && tuning.heartbeatMs === undefined;
  return {
    timing: { ...tuning, adaptive: tuning.adaptive ?? hasDefaultTimeouts },
    protection: tuning,
    reads: tuning,
    membership: tuning,
  };
}

/** The help shows no default, because a node may lower a limit to fit its memory or transport. */
function limitOf(name: keyof NodeLimits, description: string): OptionRow {
  return rowOf({ ...limits[name], default: undefined }, count, description);
}

function rowOf(rule: Rule, { bounds: own = rule, ...kind }: Kind, description: string): OptionRow {
  const check = (value: unknown, option: string): undefined => {
    const { hint } = [rule, own].find(({ isValid }) => !isValid(value)) ?? {};
    if (hint === undefined) return;
    const message = `${option} is ${describe(value)}, which is invalid`;
    throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details: { option } });
  };
  return { ...kind, check, description, default: rule.default };
}

function describe(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(describe).join(", ")}]`;
  return typeof value === "string" ? `"${value}"` : String(value);
}
