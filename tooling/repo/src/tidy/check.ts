// Applies the house rules and their exceptions. An exception needs a reason, and is reported when
// it no longer applies.
import type { Finding, Rule } from "./repository.ts";
import * as errorCodeRules from "./rules/error-codes.ts";
import * as evidenceRules from "./rules/evidence.ts";
import * as packageRules from "./rules/packages.ts";
import * as textRules from "./rules/texts.ts";

/** The house rules that oxlint cannot check, by name. Every export of these files is a rule. */
export const allRules: Readonly<Record<string, Rule>> = {
  ...packageRules,
  ...errorCodeRules,
  ...textRules,
  ...evidenceRules,
};

export interface Allowance extends Pick<Finding, "path" | "subject"> {
  readonly rule: string;
  /** Why the rule does not apply to this file. */
  readonly reason: string;
}

/**
 * Returns the findings of a rule that no allowance covers, and its allowances that cover no
 * finding.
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

/** Returns the problems of the list itself: empty reasons, unknown rules. */
export function checkAllowances(
  allowances: readonly Allowance[],
  ruleNames: readonly string[],
): readonly string[] {
  return allowances.flatMap(({ rule, path, reason }) => [
    ...(reason.trim() === ""
      ? [`allow-list: ${path} (${rule}): write a reason that convinces a reader`]
      : []),
    ...(ruleNames.includes(rule) ? [] : [`allow-list: ${path}: there is no rule "${rule}"`]),
  ]);
}

/** Returns a line that editors and terminals link to its place. */
export function describeFinding({ path, line = 1, message }: Finding): string {
  return `${path}:${line} ${message}`;
}

/** Throws with all lines if there are any. */
export function expectNone(lines: readonly string[]): void {
  if (lines.length > 0) throw new Error(`\n${lines.join("\n")}\n`);
}
