// Looks up the adapters selected by the `storage`, `transport` and `codec` config sections. The
// remaining keys in those sections can only be validated by the adapters themselves (see
// ../service/compose.ts).

import { quoteValue } from "@quorate/contracts/internal";
import type { Adapters } from "../adapters.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Rows } from "./types.ts";

/**
 * Adapter options that the node fills in from other config keys. Setting one in the adapter's own
 * section is an error, because the value would be overwritten.
 */
const suppliedOptions = [
  { section: "storage", option: "directory", key: "data" },
  { section: "transport", option: "codec", key: "codec.type" },
  { section: "transport", option: "listen", key: "listen.peer" },
  { section: "transport", option: "peers", key: "peers" },
  { section: "transport", option: "secret", key: "secret" },
  { section: "newTransport", option: "codec", key: "newCodec.type" },
  { section: "newTransport", option: "listen", key: "newPorts" },
  { section: "newTransport", option: "peers", key: "peers" },
  { section: "newTransport", option: "secret", key: "secret" },
] as const;

/**
 * Returns the selected adapters. If a `type` isn't in the adapter table, records a problem and
 * returns undefined.
 */
export function selectRows(
  settings: Settings,
  adapters: Adapters,
  problems: Problems,
): Rows | undefined {
  function select<Row>(section: keyof Rows, rows: Readonly<Record<string, Row>>): Row | undefined {
    const type = settings[section]?.type;
    if (type === undefined) return undefined;
    if (Object.hasOwn(rows, type)) return rows[type];
    const hint = `Available types: ${Object.keys(rows).map(quoteValue).join(", ")}.`;
    problems.add({ path: `${section}.type`, message: `unknown type ${quoteValue(type)}`, hint });
    return undefined;
  }
  const storage = select("storage", adapters.storages);
  const transport = select("transport", adapters.transports);
  const codec = select("codec", adapters.codecs);
  const newTransport = select("newTransport", adapters.transports);
  const newCodec = select("newCodec", adapters.codecs);
  if (problems.has("newTransport.type") || problems.has("newCodec.type")) return undefined;
  return storage && transport && codec && { storage, transport, codec, newTransport, newCodec };
}

/** Reports keys in the adapter sections that would have no effect. */
export function checkSections(settings: Settings, problems: Problems): void {
  for (const { section, option, key } of suppliedOptions) {
    if (!(option in (settings[section] ?? {}))) continue;
    const hint = `Set \`${key}\` outside this section instead.`;
    problems.add({ path: section, message: `unknown key "${option}"`, hint });
  }
}
