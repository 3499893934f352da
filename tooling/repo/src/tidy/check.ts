// Applies the repository's lint rules and their exceptions. Every exception must give a reason, and
// unused exceptions are reported.
import type { Finding, Rule } from "./repository.ts";
import * as errorCodeRules from "./rules/error-codes.ts";
import * as evidenceRules from "./rules/evidence.ts";
import * as packageRules from "./rules/packages.ts";
import * as productRules from "./rules/products.ts";
import * as importOrderRules from "./rules/import-order.ts";
import * as textRules from "./rules/texts.ts";

/**
 * The rules that oxlint can't check, keyed by name. Every export from these modules is treated as a
 * rule.
 */
export const allRules: Readonly<Record<string, Rule>> = {
  ...packageRules,
  ...importOrderRules,
  ...errorCodeRules,
  ...textRules,
  ...productRules,
  ...evidenceRules,
};

export interface Allowance extends Pick<Finding, "path" | "subject"> {
  readonly rule: string;
  /** Why the rule doesn't apply to this file. */
  readonly reason: string;
}

/**
 * Returns a rule's findings that aren't covered by an exception, along with any exceptions that
 * went unused.
 */
export function judge(
  rule: string,
  findings: readonly Finding[],
  allowances: readonly Allowance[],
) {
  const relevant = allowances.filter((allowance) => allowance.rule === rule);
  const covers = ({ path, subject }: Allowance, finding: Finding): boolean =>
    path === finding.path && (subject === undefined || subject === finding.subject);
  return {
    findings: findings.filter(
      (finding) => !relevant.some((allowance) => covers(allowance, finding)),
    ),
    unused: relevant.filter((allowance) => !findings.some((finding) => covers(allowance, finding))),
  };
}

/** Validates the allow list itself, reporting empty reasons and unknown rules. */
export function checkAllowances(
  allowances: readonly Allowance[],
  ruleNames: readonly string[],
): readonly string[] {
  return allowances.flatMap(({ rule, path, reason }) => [
    ...(reason.trim() === ""
      ? [`allow-list: ${path} (${rule}): explain why the rule doesn't apply`]
      : []),
    ...(ruleNames.includes(rule) ? [] : [`allow-list: ${path}: unknown rule "${rule}"`]),
  ]);
}

/** Formats a finding with a `path:line` prefix, which editors and terminals turn into a link. */
export function describeFinding({ path, line = 1, message }: Finding): string {
  return `${path}:${line} ${message}`;
}

/** Throws an error listing all of the lines, unless there are none. */
export function expectNone(lines: readonly string[]): void {
  if (lines.length > 0) throw new Error(`\n${lines.join("\n")}\n`);
}
