// Types for a node's two kinds of diagnostics: one-off events, and conditions, which stay active
// until their cause is fixed.

import { conditionCatalogue, incidentCatalogue } from "./condition-catalogue.ts";
import { descriptionOf } from "./error-catalogue.ts";
import { fullCodeOf, type QuorateError, reasonOf } from "./errors.ts";

/** An ongoing problem that needs attention, such as a slow disk or a missing leader. */
export type Condition = {
  /**
   * A `QUORATE_…` code. If the condition also causes calls to fail, their errors use the same code.
   */
  readonly code: string;
  /** Distinguishes between different causes of the same code, such as `disk` for `QUORATE_SLOW`. */
  readonly reason?: string | undefined;
  /** A human-readable description, including the names and values involved. */
  readonly detail: string;
  /**
   * How to fix the problem. Only set if the node has more specific advice than the catalogue's
   * default.
   */
  readonly hint?: string | undefined;
  /** The ID of the node that the condition is about, if any. */
  readonly peer?: string;
  /** True if this node is rejecting some or all writes, or would be if it were the leader. */
  readonly rejectsWrites?: boolean;
  /**
   * True if the node is ready to bootstrap a new cluster, but some of the initial voters aren't
   * responding.
   */
  readonly lacksInitialVoters?: boolean;
  /** If this node is suspended to prevent a split brain, the nodes in the competing clusters. */
  readonly competingVoters?: readonly string[];
};

/**
 * Emitted when a condition becomes active. The node keeps running and lists the condition in its
 * health report.
 */
export type ConditionEvent = Condition & {
  readonly type: "condition";
  /**
   * Says when the condition ends, for cases where the health check can't tell from the node's
   * state. Use `restart` for a condition caused by an option, or `certificateLoaded` for one that's
   * cleared by that transport event.
   */
  readonly until?: "restart" | "certificateLoaded";
};

/**
 * A one-off event that needs attention, such as a repair. Incidents never appear in the health
 * report.
 */
export type Incident = Pick<Condition, "code" | "reason" | "detail" | "hint" | "peer">;

export type IncidentEvent = Incident & { readonly type: "incident" };

/** Converts an error into the fields needed to report it as a condition or incident. */
export function conditionOf(error: QuorateError): Condition {
  const { code, message: detail, hint } = error;
  return { code, reason: reasonOf(error), detail, hint };
}

/** Returns a condition's hint, falling back to the catalogue's default for its code. */
export function remedyOf(condition: Condition): string | undefined {
  const fullCode = fullCodeOf(condition);
  const description =
    descriptionOf(fullCode, conditionCatalogue) ??
    descriptionOf(fullCode, incidentCatalogue) ??
    descriptionOf(fullCode);
  return condition.hint ?? description?.hint;
}
