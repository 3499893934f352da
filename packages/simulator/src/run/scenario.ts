// A scenario is the settings of a run, as the text of a file.

import { invalidOption } from "../options/invalid-option.ts";
import type { Settings } from "../options/options.ts";

const VERSION = 1;

/** Returns a run as one line of JSON, the format of `quorate-simulate --script`. */
export function scenarioText(settings: Settings): string {
  return JSON.stringify({ version: VERSION, settings });
}

/**
 * Parses the result of `scenarioText`. Throws `QUORATE_OPTIONS_INVALID` if the string is not a
 * scenario. `simulate` validates the single settings.
 */
export function parseScenario(text: string): Settings {
  const { version, settings } = parse(text) ?? {};
  if (version === undefined || settings === undefined) {
    throw invalidOption('not a scenario: expected {"version":1,"settings":{…}}');
  }
  if (version !== VERSION) throw invalidOption(`a scenario of version ${version}: expected 1`);
  if (settings?.seed === undefined) {
    throw invalidOption("a scenario without settings or without a seed");
  }
  return settings;
}

function parse(
  text: string,
): { readonly version?: number; readonly settings?: Settings | null } | null {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw invalidOption(`not a scenario: ${String(error)}`, error);
  }
}
