// Checks the JSON of documents against the schema of the configuration file. A block that shows
// other JSON is marked as `json data`, and only needs to be valid.
import { checkSettings } from "@quorate/cli/fixtures";
import { adapters } from "@quorate/counter/main";
import { describeProblem, type Snippet } from "./snippets.ts";

export function configurationProblems(snippets: readonly Snippet[]): readonly string[] {
  return snippets.flatMap((snippet) => {
    try {
      if (snippet.kind === "json data") JSON.parse(snippet.code);
      if (snippet.kind === "json") checkSettings(snippet.code, adapters);
      return [];
    } catch (error) {
      return [describeProblem(snippet, String(error))];
    }
  });
}
