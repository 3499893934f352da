// Membership changes as data, and the configuration that results from them. These functions are
// pure. rules/membership.ts decides when a leader may use them.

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

/** One membership change; several can be made in one step. Thesis 4.1. */
export type MembershipChange =
  /**
   * Sends the log to a new server without giving it a vote. With `promotes`, it becomes a voter as
   * soon as it has caught up. Thesis 4.2.1.
   */
  | {
      readonly type: "addLearner";
      readonly id: NodeId;
      readonly address?: string;
      readonly promotes?: boolean;
    }
  /** Turns a learner that has caught up into a voter. */
  | { readonly type: "promote"; readonly id: NodeId }
  /** Turns a voter into a learner, which still receives the log. */
  | { readonly type: "demote"; readonly id: NodeId }
  /** Removes a server from the cluster. */
  | { readonly type: "remove"; readonly id: NodeId }
  /** Readmits a member with a new store as a learner. A former voter is promoted later. */
  | { readonly type: "readmit"; readonly id: NodeId; readonly incarnation: string }
  /** Sets the address of a member. */
  | { readonly type: "move"; readonly id: NodeId; readonly address: string }
  /**
   * Sets the leadership priority of a member, from 0 to 100. Leadership is never offered to a
   * member with priority 0.
   */
  | { readonly type: "prioritize"; readonly id: NodeId; readonly priority: number };

/** Membership changes and their conditions. */
export type ChangeRequest = {
  /** Applied together as one step; their order does not matter. */
  readonly changes: readonly MembershipChange[];
  /** Reject the change unless this is the log index of the configuration in use. */
  readonly expectedIndex?: number;
  /**
   * Apply the change even if the responding voters would not be a majority afterwards, or a
   * promoted learner lags.
   */
  readonly force?: boolean;
};

type InvalidChange = { readonly invalid: InvalidChangeReason; readonly id: NodeId };

/**
 * The facts about a server that each change sets. Two changes of one request must not set the same
 * fact. Changes are applied in the order of this table, so that the order in which they are listed
 * does not matter.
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
 * Returns the configuration after all of these changes, or the first invalid change and the reason.
 * `lastIncarnation` returns the incarnation with which a server last responded to the leader;
 * undefined before its first response.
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

/** Rejects values that would make the configuration unreadable for every server. */
function whyUnreadable(change: MembershipChange): InvalidChangeReason | undefined {
  const address = "address" in change ? change.address : undefined;
  if (typeof address === "string" && address.length > MAX_ADDRESS_LENGTH) return "addressTooLong";
  if (change.type === "prioritize" && !isPriority(change.priority)) return "notAPriority";
  // A record may lack an incarnation, but it then accepts any store.
  if (change.type === "readmit" && !isId(change.incarnation)) return "malformed";
  return isRecord(change) ? undefined : "malformed";
}

/**
 * Returns the configuration after a change, or why it is invalid. `incarnation` is the known store
 * of the changed server.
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
      // Without a known incarnation, votes from any incarnation would count for this voter, even
      // after it lost its disk.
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

/** Returns the configuration with `id` only in the list `to`, or in no list. */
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
