// Closes every store that a test opened, even if the test fails. A store left open would hold on to
// its lock or thread, which could break later tests or hang the test runner.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { failureOf, withDeadline } from "./harness.ts";
import type { StoreSetup } from "./stores.ts";

const { port } = schema;

type Closable = { close(): Promise<void> };

export type TrackedSetup<Setup> = {
  /** A proxy for the suite's options that records every store opened through it. */
  readonly options: Setup;
  /** Closes all of the recorded stores. */
  readonly cleanUp: () => Promise<void>;
};

export function trackStores<Setup extends StoreSetup<unknown, Closable>>(
  setup: Setup,
): TrackedSetup<Setup> {
  checkArgument(port("an options object", "open"), "options", setup);
  const stores: Closable[] = [];
  const tracked = (open: Setup["open"]) => {
    const openAndRecord = async (location: unknown) => {
      const store = await open.call(setup, location);
      stores.push(store);
      return store;
    };
    // Preserve the function's name, because the child process uses it to look up the export.
    return Object.defineProperty(openAndRecord, "name", { value: open.name });
  };
  // Use a proxy rather than a copy in case the options are a class instance. This preserves
  // inherited methods and calls them with the correct `this`.
  const options = new Proxy(setup, {
    get(target, name) {
      // This type is only accurate for the two methods that open a store, but those are the only
      // ones that rely on it.
      const member = Reflect.get(target, name) as Setup["open"];
      if (typeof member !== "function") return member;
      return name === "open" || name === "openOnSmallDisk" ? tracked(member) : member.bind(target);
    },
  });
  return { options, cleanUp: () => closeAll(stores.splice(0)) };
}

/**
 * Closes the resources, giving up after a deadline. Errors are ignored because `close` is tested
 * elsewhere, and throwing here would mask the test's original failure.
 */
export async function closeAll(resources: readonly Closable[]): Promise<void> {
  const closings = resources.map(async (resource) => resource.close());
  await failureOf(withDeadline(Promise.allSettled(closings), "all resources close"));
}
