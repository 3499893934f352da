// The options `raft` and `limits`, which a node passes on to its core. Their types, names and
// checks derive from the core, so a node offers every option of the core but the `hiddenLimits`.

import { QuorateError, type StoreIdentity, type Transport } from "@quorate/contracts";
import {
  type LimitOptions,
  type MembershipOptions,
  type ProtectionOptions,
  type RaftOptions,
  type ReadOptions,
  type TimingOptions,
} from "@quorate/core";
import { defaultLimits, type OptionRules, optionRules } from "@quorate/core/internal";
import type { MembersOptions } from "../members/peers/peer-options.ts";
import { initialConfiguration, placementOf } from "../members/peers/placement.ts";

/** The core's options in one flat object. Each option but `adaptive` has the core's default. */
export type RaftTuning = Partial<
  TimingOptions & ProtectionOptions & Omit<ReadOptions, "lease"> & MembershipOptions
> & {
  /** Serves lease reads from the leader's clock: the option `reads.lease` of the core. */
  readonly leaseReads?: ReadOptions["lease"];
};

/**
 * The limits of a node's queues and messages, with the core's defaults. The node lowers
 * `maxCommandBytes` to the size that fits into a message of the transport.
 */
export type NodeLimits = Partial<Omit<LimitOptions, (typeof hiddenLimits)[number]>>;

type Groups = { readonly raft?: RaftTuning; readonly limits?: NodeLimits };

/** The options of a node from which the options of its core follow. */
type Source = Groups &
  MembersOptions & {
    readonly random?: RaftOptions["random"];
    readonly transport: Pick<Transport, "maxMessageBytes">;
  };

/**
 * The limits of the core that neither a node nor the configuration file offers. They only set the
 * size of the pieces in which the driver works, and no caller is rejected because of them.
 *
 * To offer `maxAppendBytes`, also change `coreOptions`, which sets it to fit the transport.
 */
const hiddenLimits = ["maxAppendBytes", "maxApplyBytes", "maxCachedBytes"] as const;

/** The room that a message needs around the entries that it carries. */
const MESSAGE_OVERHEAD_BYTES = 4 * 1024;

/** Returns the options for the core of a node. */
export function coreOptions(options: Source, { nodeId, incarnation }: StoreIdentity): RaftOptions {
  // Each group of the core gets the whole flat object, and picks its own options from it.
  const tuning = options.raft ?? {};
  const hasDefaultTimeouts =
    tuning.electionTimeoutMs === undefined && tuning.heartbeatMs === undefined;
  const { maxCommandBytes = defaultLimits.maxCommandBytes } = options.limits ?? {};
  const roomBytes = options.transport.maxMessageBytes - MESSAGE_OVERHEAD_BYTES;
  return {
    id: nodeId,
    incarnation,
    configuration: initialConfiguration(placementOf(options), nodeId),
    random: options.random ?? Math.random,
    timing: { ...tuning, adaptive: tuning.adaptive ?? hasDefaultTimeouts },
    protection: tuning,
    reads: { ...tuning, lease: tuning.leaseReads ?? false },
    membership: tuning,
    limits: {
      ...options.limits,
      maxCommandBytes: Math.min(maxCommandBytes, roomBytes),
      maxAppendBytes: Math.min(defaultLimits.maxAppendBytes, roomBytes),
    },
  };
}

/** Returns the core's rules for the options in `raft` and in `limits`, under the node's names. */
export function coreRules(): Readonly<Record<keyof Groups, OptionRules>> {
  const { timing, protection, reads, membership, limits } = optionRules;
  const raft = Object.entries({ ...timing, ...protection, ...reads, ...membership });
  const renamed = raft.map(
    ([name, rule]) => [name === "lease" ? "leaseReads" : name, rule] as const,
  );
  const offered = Object.entries(limits).filter(
    ([name]) => !hiddenLimits.some((hidden) => hidden === name),
  );
  return { raft: Object.fromEntries(renamed), limits: Object.fromEntries(offered) };
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` for the first invalid option in `raft` or `limits`. The core
 * would reject it too, but only after the node has opened its store.
 */
export function checkCoreOptions(options: Groups): void {
  const rules = coreRules();
  for (const group of ["raft", "limits"] as const) {
    for (const [name, { isValid, hint }] of Object.entries(rules[group])) {
      const value: unknown = Reflect.get(options[group] ?? {}, name);
      if (value === undefined || isValid(value)) continue;
      const option = `${group}.${name}`;
      const message = `${option} is ${describe(value)}, which is invalid`;
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message,
        hint,
        details: { option },
      });
    }
  }
}

function describe(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(describe).join(", ")}]`;
  return typeof value === "string" ? `"${value}"` : String(value);
}
