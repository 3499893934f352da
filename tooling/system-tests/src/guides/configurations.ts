// Checks the JSON of documents against the schema of the configuration file. A block that shows
// other JSON is marked as `json data`, and only needs to be valid.
import { parseSettings } from "@quorate/cli/src/config/parse.ts";
import { Problems } from "@quorate/cli/src/config/problems.ts";
import { knownKeysAt } from "@quorate/cli/src/config/keys.ts";
import { selectRows } from "@quorate/cli/src/config/sections.ts";
import { adapters } from "@quorate/counter/main";
import { describeProblem, type Snippet } from "./snippets.ts";

/** A block may show a few keys, and leave out those that every configuration needs. */
const requiredKeys = { cluster: "example" };

export function configurationProblems(snippets: readonly Snippet[]): readonly string[] {
  return snippets.flatMap((snippet) => {
    try {
      if (snippet.kind === "json data") JSON.parse(snippet.code);
      if (snippet.kind === "json") checkSettings(snippet.code);
      return [];
    } catch (error) {
      return [describeProblem(snippet, String(error))];
    }
  });
}

function checkSettings(json: string): void {
  const settings = JSON.parse(json.replaceAll("sha256:…", `sha256:${"0".repeat(64)}`));
  const problems = new Problems('a configuration (mark other JSON as "json data")');
  const parsed = parseSettings({ ...requiredKeys, ...settings }, problems);
  if (parsed !== undefined) selectRows(parsed, adapters, problems);
  // The schema leaves these sections to the adapters, which need a complete configuration.
  for (const path of ["storage", "transport", "codec"]) {
    for (const key of Object.keys(settings[path] ?? {})) {
      if (knownKeysAt([path]).includes(key)) continue;
      problems.add({ path, message: `unknown key "${key}"`, hint: "Correct it." });
    }
  }
  problems.throwIfAny();
}
