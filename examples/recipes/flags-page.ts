// The browser side of flags.ts. It only imports the state's types, so no server code ends up in the
// bundle.

import { connect } from "quorate/client";
import type { state } from "./flags.ts";

/** A DOM element, such as `document.body`. */
type Element = { readonly dataset: Record<string, string | undefined> };

/**
 * Keeps an element's `data-flags` and `data-current` attributes up to date, so that CSS can use
 * selectors like `[data-flags~="new-checkout"]`. During an outage, the element keeps the last known
 * flags.
 */
export async function followFlags({ dataset }: Element, endpoints: string[]): Promise<void> {
  const client = connect<typeof state>({ endpoints });
  const watch = client.watch.flags.enabled({
    onStatus: ({ isCurrent }) => void (dataset["current"] = String(isCurrent)),
  });
  for await (const names of watch) dataset["flags"] = names.join(" ");
}
