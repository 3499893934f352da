// The browser's part of flags.ts. It imports only the types of the state, so the bundle contains
// no code of the server.

import { connect } from "quorate/client";
import type { state } from "./flags.ts";

/** An element, such as `document.body`. */
type Element = { readonly dataset: Record<string, string | undefined> };

/**
 * Keeps the attributes `data-flags` and `data-current` of an element up to date. Styles can then
 * select `[data-flags~="new-checkout"]`. During an outage, the last flags stay.
 */
export async function followFlags({ dataset }: Element, endpoints: string[]): Promise<void> {
  const client = connect<typeof state>({ endpoints });
  const watch = client.watch.flags.enabled({
    onStatus: ({ isCurrent }) => void (dataset["current"] = String(isCurrent)),
  });
  for await (const names of watch) dataset["flags"] = names.join(" ");
}
