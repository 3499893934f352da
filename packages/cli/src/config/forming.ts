// The option formUntil: whether it is a valid time, and whether it lets empty nodes form a cluster.

import { formingPermission, type Permission } from "@quorate/node";
import type { Problems } from "./problems.ts";
import type { Config } from "./types.ts";

const descriptions: Readonly<Record<Permission, string>> = {
  granted: "is in force: empty nodes may form a new cluster until then",
  later: "is not in force yet: empty nodes may form a cluster only in the 24 hours before it",
  expired: "has passed: empty nodes form no cluster",
};

export function checkFormUntil(formUntil: string | undefined, problems: Problems): void {
  if (formUntil === undefined) return;
  try {
    formingPermission(formUntil, 0);
  } catch {
    const hint = 'Write a date and a time with a zone, such as "2027-01-15T12:00Z".';
    problems.add("formUntil", `"${formUntil}" is not a valid time`, hint);
  }
}

/** Returns whether empty nodes may form a cluster now, and a line about `formUntil` if set. */
export function describeForming({ formUntil, peers, ephemeral }: Partial<Config>): {
  readonly mayForm: boolean;
  readonly line: string;
} {
  if (formUntil === undefined && typeof peers?.names === "string" && ephemeral !== true) {
    const line = "formUntil is not set: with a DNS name in peers, empty nodes form no cluster.\n";
    return { mayForm: false, line };
  }
  if (formUntil === undefined) return { mayForm: true, line: "" };
  const permission = formingPermission(formUntil, Date.now());
  const line = `formUntil ${formUntil} ${descriptions[permission]}.\n`;
  return { mayForm: permission === "granted", line };
}
