// Checks a part of a configuration, as a block of JSON in a guide shows it.

import type { Adapters } from "../../src/adapters.ts";
import { knownKeysAt } from "../../src/config/keys.ts";
import { parseSettings } from "../../src/config/parse.ts";
import { Problems } from "../../src/config/problems.ts";
import { selectRows } from "../../src/config/sections.ts";

/** A block may show a few keys, and leave out those that every configuration needs. */
const requiredKeys = { cluster: "example" };

export function checkSettings(json: string, adapters: Adapters): void {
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
