// Reads and writes scenarios, which are a run's settings serialized for saving to a file.

import { optionError } from "../options/invalid-option.ts";
import type { Settings } from "../options/options.ts";

const VERSION = 1;

/**
 * Serializes a run's settings as a single line of JSON, in the format that `quorate-simulate
 * --script` reads.
 */
export function scenarioText(settings: Settings): string {
  return JSON.stringify({ version: VERSION, settings });
}

/**
 * Parses the output of `scenarioText`. Throws `QUORATE_OPTIONS_INVALID` if the text isn't a
 * scenario. Individual settings are validated later by `simulate`.
 */
export function parseScenario(text: string): Settings {
  const { version, settings } = parse(text) ?? {};
  if (version === undefined || settings === undefined) {
    throw optionError('invalid scenario: expected {"version":1,"settings":{…}}');
  }
  if (version !== VERSION) {
    throw optionError(`unsupported scenario version ${version}; expected version 1`);
  }
  if (settings?.seed === undefined) {
    throw optionError("invalid scenario: `settings` or `settings.seed` is missing");
  }
  return settings;
}

function parse(
  text: string,
): { readonly version?: number; readonly settings?: Settings | null } | null {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw optionError(`invalid scenario: ${String(error)}`, error);
  }
}
