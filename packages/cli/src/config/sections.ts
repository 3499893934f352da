// Finds the rows of the program's table that the sections `storage`, `transport` and `codec`
// select. Only the adapters can check the other keys of these sections: see ../service/compose.ts.

import type { Adapters } from "../adapters.ts";
import { quote } from "./parse.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Rows } from "./types.ts";

/** The node supplies these options, from the named keys. A value in the section would be lost. */
const suppliedOptions = [
  { section: "storage", option: "directory", key: "data" },
  { section: "transport", option: "codec", key: "codec.type" },
  { section: "transport", option: "listen", key: "listen.peer" },
  { section: "transport", option: "peers", key: "peers" },
  { section: "transport", option: "secret", key: "secret" },
] as const;

/** Returns undefined after reporting a type that the table lacks. */
export function selectRows(
  settings: Settings,
  adapters: Adapters,
  problems: Problems,
): Rows | undefined {
  function select<Row>(section: keyof Rows, rows: Readonly<Record<string, Row>>): Row | undefined {
    const { type } = settings[section];
    if (Object.hasOwn(rows, type)) return rows[type];
    const hint = `Available: ${Object.keys(rows).map(quote).join(", ")}.`;
    problems.add({ path: `${section}.type`, message: `${quote(type)} is unknown`, hint });
    return undefined;
  }
  const storage = select("storage", adapters.storages);
  const transport = select("transport", adapters.transports);
  const codec = select("codec", adapters.codecs);
  return storage && transport && codec && { storage, transport, codec };
}

/** Reports the keys of these sections that would have no effect. */
export function checkSections(settings: Settings, problems: Problems): void {
  for (const { section, option, key } of suppliedOptions) {
    if (!(option in settings[section])) continue;
    const hint = `Set ${key} instead, outside this section.`;
    problems.add({ path: section, message: `unknown key "${option}"`, hint });
  }
}
