// Describes membership changes and computes the configuration that results from them. Everything
// here is pure; rules/membership.ts decides when a leader is allowed to make a change.

import {
  incarnationOf,
  isBootstrapped,
  isPriority,
  isRecord,
  MAX_ADDRESS_LENGTH,
  recordOf,
  withoutStaleRecords,
  withRecord,
} from "./configuration.ts";
import { isId } from "./message-fields.ts";
import type { InvalidChangeReason } from "./ready.ts";
import type { Configuration, NodeId } from "./types.ts";

/** A single membership change. Several can be combined in one request. See thesis 4.1. */
export type MembershipChange =
  /**
   * Adds a server that receives the log but doesn't vote. If `promotes` is set, it's promoted to
   * voter automatically once it has caught up (thesis 4.2.1).
   */
  | {
      readonly type: "addLearner";
      readonly id: NodeId;
      readonly address?: string;
      readonly promotes?: boolean;
    }
  /** Promotes a caught-up learner to voter. */
  | { readonly type: "promote"; readonly id: NodeId }
  /** Demotes a voter to learner. It continues to receive the log. */
  | { readonly type: "demote"; readonly id: NodeId }
  /** Removes a server from the cluster. */
  | { readonly type: "remove"; readonly id: NodeId }
  /**
   * Readmits a member as a learner after its store was replaced. If it was a voter, it's promoted
   * again once it has caught up.
   */
  | { readonly type: "readmit"; readonly id: NodeId; readonly incarnation: string }
  /** Updates a member's address. */
  | { readonly type: "move"; readonly id: NodeId; readonly address: string }
  /**
   * Sets a member's leadership priority, from 0 to 100. A member with priority 0 is never offered
   * leadership on the basis of priority.
   */
  | { readonly type: "prioritize"; readonly id: NodeId; readonly priority: number };

/** A set of membership changes, with the conditions under which they should be applied. */
export type ChangeRequest = {
  /** The changes to apply as a single step. Their order doesn't matter. */
  readonly changes: readonly MembershipChange[];
  /** If set, the request is rejected unless the current configuration has this log index. */
  readonly expectedIndex?: number;
  /**
   * Applies the change even if the responsive voters wouldn't form a majority afterwards, or a
   * learner being promoted hasn't caught up.
   */
  readonly force?: boolean;
};

type InvalidChange = { readonly invalid: InvalidChangeReason; readonly id: NodeId };

/**
 * The server properties that each type of change sets. Two changes in the same request conflict if
 * they set the same property on the same server. Changes are applied in the order of this table, so
 * the result doesn't depend on their order in the request.
 */
const detailsOf: Readonly<Record<MembershipChange["type"], readonly string[]>> = {
  addLearner: ["presence", "address"],
  readmit: ["vote", "incarnation"],
  promote: ["vote"],
  demote: ["vote"],
  move: ["address"],
  prioritize: ["priority"],
  remove: ["presence", "vote", "incarnation", "address", "priority"],
};

const steps = Object.keys(detailsOf);

/**
 * Returns the configuration that results from applying all the changes, or the reason that the
 * first invalid change was rejected. `lastIncarnation` should return the incarnation from a
 * server's last response to the leader, or undefined if it hasn't responded yet.
 */
export function applyChanges(
  configuration: Configuration,
  changes: readonly MembershipChange[],
  lastIncarnation: (id: NodeId) => string | undefined = () => undefined,
): Configuration | InvalidChange {
  const unknown = changes.find(({ type }) => !steps.includes(type));
  if (unknown !== undefined) return { invalid: "malformed", id: unknown.id };
  const sorted = changes.toSorted(
    (a, b) => steps.indexOf(a.type) - steps.indexOf(b.type) || (a.id < b.id ? -1 : 1),
  );
  const contradicted = sorted.find((change, position) =>
    sorted.some((other, place) => place !== position && contradicts(change, other)),
  );
  if (contradicted !== undefined) return { invalid: "contradictory", id: contradicted.id };
  let result = configuration;
  for (const change of sorted) {
    const incarnation = incarnationOf(result, change.id) ?? lastIncarnation(change.id);
    const next = whyUnreadable(change) ?? applyChange(result, change, incarnation);
    if (typeof next === "string") return { invalid: next, id: change.id };
    result = next;
  }
  const last = sorted.at(-1);
  return result.voters.length === 0 && last !== undefined
    ? { invalid: "noVotersLeft", id: last.id }
    : result;
}

function contradicts(one: MembershipChange, other: MembershipChange): boolean {
  return (
    one.id === other.id && detailsOf[one.type].some((fact) => detailsOf[other.type].includes(fact))
  );
}

/** Rejects values that would leave every server unable to decode the new configuration. */
function whyUnreadable(change: MembershipChange): InvalidChangeReason | undefined {
  const address = "address" in change ? change.address : undefined;
  if (typeof address === "string" && address.length > MAX_ADDRESS_LENGTH) return "addressTooLong";
  if (change.type === "prioritize" && !isPriority(change.priority)) return "notAPriority";
  // Records are allowed to omit the incarnation, but a readmission must include one. Otherwise the
  // member would be accepted with any store.
  if (change.type === "readmit" && !isId(change.incarnation)) return "malformed";
  return isRecord(change) ? undefined : "malformed";
}

/**
 * Returns the configuration after one change, or the reason that the change is invalid.
 * `incarnation` is the last known incarnation of the affected server.
 */
function applyChange(
  configuration: Configuration,
  change: MembershipChange,
  incarnation: string | undefined,
): Configuration | InvalidChangeReason {
  const { id } = change;
  const isVoter = configuration.voters.includes(id);
  const isLearner = configuration.learners.includes(id);
  const isMember = isVoter || isLearner;
  switch (change.type) {
    case "addLearner": {
      if (isMember) return "alreadyMember";
      const promotes = change.promotes === true ? true : undefined;
      return withRecord(moved(configuration, id, "learners"), {
        id,
        address: change.address,
        promotes,
      });
    }
    case "promote":
      if (!isLearner) return "notALearner";
      // A voter's incarnation must be recorded. Otherwise its votes would still count after it lost
      // its disk.
      if (isBootstrapped(configuration) && incarnation === undefined) return "noContactYet";
      return withRecord(moved(configuration, id, "voters"), {
        id,
        incarnation,
        promotes: undefined,
      });
    case "demote":
      return isVoter ? moved(configuration, id, "learners") : "notAVoter";
    case "remove":
      return isMember ? withoutStaleRecords(moved(configuration, id, undefined)) : "unknownServer";
    case "readmit": {
      if (!isMember) return "unknownServer";
      if (incarnationOf(configuration, id) === change.incarnation) return "alreadyMember";
      const promotes = isVoter ? true : recordOf(configuration, id)?.promotes;
      return withRecord(moved(configuration, id, "learners"), {
        id,
        incarnation: change.incarnation,
        promotes,
      });
    }
    case "move":
      return isMember
        ? withRecord(configuration, { id, address: change.address })
        : "unknownServer";
    case "prioritize":
      if (!isMember) return "unknownServer";
      return withRecord(configuration, {
        id,
        priority: change.priority === 0 ? undefined : change.priority,
      });
  }
}

/** Moves `id` to the list named by `to`, or removes it from both lists if `to` is undefined. */
function moved(
  configuration: Configuration,
  id: NodeId,
  to: "voters" | "learners" | undefined,
): Configuration {
  const voters = configuration.voters.filter((voter) => voter !== id);
  const learners = configuration.learners.filter((learner) => learner !== id);
  if (to === "voters") voters.push(id);
  if (to === "learners") learners.push(id);
  return { ...configuration, voters, learners };
}
