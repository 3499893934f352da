// A scenario is the settings of a run in portable form. This file converts it to and from a file
// and a playground link.

import { invalidOption } from "../options/invalid-option.ts";
import type { Settings } from "../options/options.ts";

/** The address at which `pnpm docs:serve` serves the page that replays a run. */
export const PLAYGROUND_URL = "http://localhost:7420/playground/replay/";

const VERSION = 1;
/** The largest scenario that a link may hold. */
const MAX_SCENARIO_BYTES = 1_048_576;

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

/**
 * Returns a link that opens a run in the playground at `base`. The compressed scenario is in the
 * fragment of the link, so no server receives it.
 */
export async function playgroundLink(
  settings: Settings,
  base: string = PLAYGROUND_URL,
): Promise<string> {
  if (settings?.seed === undefined) throw invalidOption("settings must have a seed");
  if (typeof base !== "string") throw invalidOption("base must be a string");
  const packed = new Blob([scenarioText(settings)])
    .stream()
    .pipeThrough(new CompressionStream("deflate-raw"));
  const compressed = new Uint8Array(await new Response(packed).arrayBuffer());
  const base64 = btoa(Array.from(compressed, (byte) => String.fromCharCode(byte)).join(""));
  const base64url = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `${base}#v${VERSION}.${base64url}`;
}

/** Returns true if a string looks like a playground link, or its fragment, of any version. */
export function isPlaygroundLink(text: string): boolean {
  return /#v\d+\./.test(text);
}

/**
 * Returns the settings in a playground link, or in its fragment. Rejects with
 * `QUORATE_OPTIONS_INVALID` if the link is corrupted or has another version.
 */
export async function readPlaygroundLink(link: string): Promise<Settings> {
  if (typeof link !== "string") throw invalidOption("link must be a string");
  const fragment = link.slice(link.indexOf("#") + 1);
  const [, version, content] = /^v(\d+)\.(.*)$/.exec(fragment) ?? [];
  if (version === undefined || content === undefined) {
    throw invalidOption("not a playground link: expected #v1.…");
  }
  if (version !== String(VERSION)) {
    throw invalidOption(`a playground link of version ${version}: expected ${VERSION}`);
  }
  return parseScenario(await unpack(content));
}

async function unpack(base64url: string): Promise<string> {
  try {
    const base64 = base64url.replaceAll("-", "+").replaceAll("_", "/");
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    return await new Response(unpacked.pipeThrough(atMost(MAX_SCENARIO_BYTES))).text();
  } catch (cause) {
    throw invalidOption("the playground link is corrupted: check that it was copied whole", cause);
  }
}

/** Fails a stream that exceeds `maxBytes`. A short link can decompress to a huge scenario. */
function atMost(
  maxBytes: number,
): TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>> {
  let bytes = 0;
  return new TransformStream({
    transform: (chunk, controller) => {
      bytes += chunk.byteLength;
      if (bytes > maxBytes) {
        controller.error(invalidOption(`a scenario of more than ${maxBytes} bytes`));
      } else {
        controller.enqueue(chunk);
      }
    },
  });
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
