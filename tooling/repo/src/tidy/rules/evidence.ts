// The page of evidence names tests and commands. These rules keep it true when a test is renamed,
// moved or deleted.
import { posix } from "node:path";
import { tierOfFile, tierOfTask } from "../../tiers.ts";
import type { Findings, Repository } from "../repository.ts";
import { lineAt } from "../source.ts";

const path = "docs/understand/evidence.md";

/** A link whose text is in quotes: `["title"](file)`. */
const testLink = /\["(?<title>.+?)"\]\((?<target>[^)]+)\)/g;
const command = /`(?<variables>(?:\w+=\S+ )*)pnpm (?:-C (?<folder>\S+) )?(?<words>[^`]+)`/g;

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

/** The script, the test files and the variables of a command exist in its package. */
export function* citedCommands(repository: Repository): Findings {
  const page = repository.files.get(path) ?? "";
  for (const { groups = {}, index } of page.matchAll(command)) {
    for (const problem of problemsOf(groups, repository)) {
      yield { path, line: lineAt(page, index), message: `${problem}: correct the command` };
    }
  }
}

/** A title is the first argument of a call. It may continue with a placeholder of a template. */
function hasTitle(source: string, title: string): boolean {
  const unwrapped = source.replaceAll(/\(\s+/g, "(");
  const forms = [`("${title}",`, `(\`${title}\`,`, `(\`${title}\${`];
  return forms.some((form) => unwrapped.includes(form));
}

function* problemsOf(
  { variables = "", folder = ".", words = "" }: Partial<Record<string, string>>,
  { files, sources }: Repository,
): Iterable<string> {
  const [script = "", ...args] = words.split(/\s+/);
  const manifestPath = posix.join(folder, "package.json");
  const { scripts = {} } = JSON.parse(files.get(manifestPath) ?? "{}");
  if (script !== "install" && !(script in scripts)) {
    yield `${manifestPath} has no script "${script}"`;
  }

  const own = sources.filter((source) => folder === "." || source.path.startsWith(`${folder}/`));
  for (const name of variables.match(/QUORATE_\w+/g) ?? []) {
    const reader = name === "QUORATE_DEPTH" ? "byDepth(" : name;
    if (!own.some(({ text }) => text.includes(reader))) yield `${folder} does not read ${name}`;
  }

  // Vitest ignores a filter without a file, as long as another filter has one.
  const tier = tierOfTask(script);
  const filters = tier !== undefined ? args.filter((arg) => !arg.startsWith("-")) : [];
  const paths = own.map((source) => posix.relative(folder, source.path));
  const tests = paths.filter((each) => tierOfFile(each) === tier);
  for (const filter of filters) {
    if (tests.some((test) => test.includes(filter))) continue;
    yield `${folder} has no test file "${filter}"`;
  }
}
