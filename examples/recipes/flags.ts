// Feature flags that update live in every browser. This is the server side; flags-page.ts runs in
// the browser. Browsers are only allowed to watch the enabled flags, and your own code sets them
// with `node.call`.

import { connect, defineState, start, type StateNode, table } from "quorate";
import { serve } from "quorate/server";

const flags = defineState({
  tables: { enabled: table<true>("flags") },
  commands: {
    set({ enabled }, { name, isOn }: { name: string; isOn: boolean }) {
      if (isOn) enabled.set(name, true);
      else enabled.delete(name);
      return isOn;
    },
  },
  queries: { enabled: ({ enabled }) => Array.from(enabled.entries(), ([name]) => name) },
});

export const state = { flags };

/** `pageHost` is the host name that the browser loads your page from. */
export function serveFlags(node: StateNode<typeof state>, port: number, pageHost: string) {
  return serve(node, {
    http: { host: "127.0.0.1", port, hosts: [pageHost] },
    // Visitors don't have a token, so the `allow` function is the only access control.
    access: "open",
    authorize: { allow: ({ type, path }) => type === "query" && path === "flags.enabled" },
  });
}

if (import.meta.main) {
  const node = await start({ state, data: ":memory:" });
  const service = await serveFlags(node, 0, "shop.example.org");
  const visitor = connect<typeof state>({ endpoints: [service.url ?? ""] });
  for await (const names of visitor.watch.flags.enabled()) {
    console.log(`enabled: ${JSON.stringify(names)}`);
    if (names.length > 0) break;
    await node.call.flags.set({ name: "new-checkout", isOn: true });
  }
  await visitor.close();
  await service.close();
}
