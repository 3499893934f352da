// Validates the JSON blocks in the documentation against the config file schema. Blocks containing
// any other kind of JSON are tagged `json data`, and only have to parse.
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
