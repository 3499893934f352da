// Converts the options of a run to a file and to a link, and back.

import { invalidOption } from "../options/invalid-option.ts";
import type { Settings } from "../options/options.ts";

/** The default address of the playground, where `apps/playground` of Quorate's repository serves it. */
export const PLAYGROUND_URL = "http://localhost:7420/";

const VERSION = 1;
/** The largest scenario that a link may hold. */
const MAX_SCENARIO_BYTES = 1_048_576;

/** Returns a run as one line of JSON, the format of `quorate-simulate --script`. */
export function scenarioText(settings: Settings): string {
  return JSON.stringify({ version: VERSION, settings });
}

/** The settings in such a text. Throws `QUORATE_OPTIONS_INVALID` on anything else; `simulate` checks the values. */
export function parseScenario(text: string): Settings {
  const { version, settings } = parse(text) ?? {};
  if (version === undefined || settings === undefined)
    throw invalidOption('not a scenario: expected {"version":1,"settings":{…}}');
  if (version !== VERSION) throw invalidOption(`a scenario of version ${version}: expected 1`);
  if (settings?.seed === undefined)
    throw invalidOption("a scenario without settings or without a seed");
  return settings;
}

/** A link that opens the run in the playground: the scenario, compressed, behind the `#`, so that no server sees it. */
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
  return `${base}#v${VERSION}.${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/** Whether a text looks like a link to a run, or the part of one from the `#` on, of whatever version. */
export function isPlaygroundLink(text: string): boolean {
  return /#v\d+\./.test(text);
}

/** Returns the settings in a link or its fragment. Throws `QUORATE_OPTIONS_INVALID` with the problem. */
export async function readPlaygroundLink(link: string): Promise<Settings> {
  if (typeof link !== "string") throw invalidOption("link must be a string");
  const fragment = link.slice(link.indexOf("#") + 1);
  const [, version, content] = /^v(\d+)\.(.*)$/.exec(fragment) ?? [];
  if (version === undefined || content === undefined)
    throw invalidOption("not a playground link: expected #v1.…");
  if (version !== String(VERSION))
    throw invalidOption(`a playground link of version ${version}: expected ${VERSION}`);
  return parseScenario(await unpack(content));
}

async function unpack(base64url: string): Promise<string> {
  try {
    const base64 = base64url.replaceAll("-", "+").replaceAll("_", "/");
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    return await new Response(unpacked.pipeThrough(atMost(MAX_SCENARIO_BYTES))).text();
  } catch (cause) {
    throw invalidOption("a damaged playground link: was it copied whole?", cause);
  }
}

/** A short link can unpack to something huge. */
function atMost(
  maxBytes: number,
): TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>> {
  let bytes = 0;
  return new TransformStream({
    transform: (chunk, controller) => {
      bytes += chunk.byteLength;
      if (bytes > maxBytes)
        controller.error(invalidOption(`a scenario of more than ${maxBytes} bytes`));
      else controller.enqueue(chunk);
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
