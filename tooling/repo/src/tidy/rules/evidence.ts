// The page of evidence names tests. This rule keeps it true when a test is renamed, moved or
// deleted.
import { posix } from "node:path";
import type { Findings, Repository } from "../repository.ts";
import { lineAt } from "../source.ts";

const path = "docs/understand/evidence.md";

/** A link whose text is in quotes: `["title"](file)`. */
const testLink = /\["(?<title>.+?)"\]\((?<target>[^)]+)\)/g;

/** A link to a test has the title of a test in the linked file. */
export function* citedTests({ files }: Repository): Findings {
  const page = files.get(path) ?? "";
  for (const { groups = {}, index } of page.matchAll(testLink)) {
    const { title = "", target = "" } = groups;
    const file = posix.join(posix.dirname(path), target);
    if (hasTitle(files.get(file) ?? "", title)) continue;
    const message = `${file} has no test "${title}": name the test that guards this now`;
    yield { path, line: lineAt(page, index), message };
  }
}

/** A title is the first argument of a call. It may continue with a placeholder of a template. */
function hasTitle(source: string, title: string): boolean {
  const unwrapped = source.replaceAll(/\(\s+/g, "(");
  const forms = [`("${title}",`, `(\`${title}\`,`, `(\`${title}\${`];
  return forms.some((form) => unwrapped.includes(form));
}
