// A node has two kinds of diagnostics: an event has happened, and a condition lasts.

import { conditionCatalogue, incidentCatalogue } from "./condition-catalogue.ts";
import { descriptionOf } from "./error-catalogue.ts";
import { fullCodeOf, type QuorateError, reasonOf } from "./errors.ts";

/** A state of a node that needs attention, such as a slow disk or a missing leader. */
export type Condition = {
  /** A `QUORATE_…` code. A condition that also makes calls fail has the code of their error. */
  readonly code: string;
  /** Distinguishes the causes of one code, for example `disk` for `QUORATE_SLOW`. */
  readonly reason?: string | undefined;
  /** Describes the condition, with names and numbers. */
  readonly detail: string;
  /** The remedy, if the node has a more specific one than the catalogue has for the code. */
  readonly hint?: string | undefined;
  /** The node that the condition concerns, if there is one. */
  readonly peer?: string;
  /** True if this node rejects some or all writes, or would do so as the leader. */
  readonly rejectsWrites?: boolean;
  /** True if the node would bootstrap a new cluster, but some initial voters do not respond. */
  readonly lacksInitialVoters?: boolean;
  /** If this node is suspended to prevent a split brain, the nodes in the competing clusters. */
  readonly rivals?: readonly string[];
};

/** A condition has begun. The node continues to run, and its health lists the condition. */
export type ConditionEvent = Condition & {
  readonly type: "condition";
  /**
   * The end of a condition that the health cannot derive from the node's state. `restart` means
   * that an option causes the condition. `certificateLoaded` is an event of the transport.
   */
  readonly until?: "restart" | "certificateLoaded";
};

/** Something that has happened and needs attention, such as a repair. The health never lists it. */
export type Incident = Pick<Condition, "code" | "reason" | "detail" | "hint" | "peer">;

export type IncidentEvent = Incident & { readonly type: "incident" };

/** Returns the fields with which a condition or an incident reports an error. */
export function conditionOf(error: QuorateError): Condition {
  const { code, message: detail, hint } = error;
  return { code, reason: reasonOf(error), detail, hint };
}

/** Returns the remedy of a condition: its own, or else that of its code. */
export function remedyOf(condition: Condition): string | undefined {
  const fullCode = fullCodeOf(condition);
  const description =
    descriptionOf(fullCode, conditionCatalogue) ??
    descriptionOf(fullCode, incidentCatalogue) ??
    descriptionOf(fullCode);
  return condition.hint ?? description?.hint;
}
