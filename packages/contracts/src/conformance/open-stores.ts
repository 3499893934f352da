// Closes every store that a test has opened, however the test ends. After a failed law, an open
// store would keep its lock or its thread, so that later laws fail or the test runner hangs.

import { checkArgument, port } from "../internal/shape.ts";
import { failureOf, withDeadline } from "./harness.ts";
import type { StoreHazards } from "./stores.ts";

type Closable = { close(): Promise<void> };

export type TrackedSetup<Setup> = {
  /** The same setup, which now records the stores that it opens. */
  readonly options: Setup;
  readonly cleanUp: () => Promise<void>;
};

export function trackStores<Setup extends StoreHazards<unknown, Closable>>(
  setup: Setup,
): TrackedSetup<Setup> {
  checkArgument(port("the setup of a suite", "open"), "options", setup);
  const stores: Closable[] = [];
  const tracked = (open: Setup["open"]) => async (location: unknown) => {
    const store = await open.call(setup, location);
    stores.push(store);
    return store;
  };
  // The setup may be an instance of a class, so its other methods keep it as their `this`.
  const options = new Proxy(setup, {
    get(target, name) {
      const member = Reflect.get(target, name) as Setup["open"]; // or no function, see below
      if (typeof member !== "function") return member;
      return name === "open" || name === "openOnSmallDisk" ? tracked(member) : member.bind(target);
    },
  });
  return { options, cleanUp: () => closeAll(stores.splice(0)) };
}

/** Ignores errors and waits a limited time: the laws test `close`, and a first failure must show. */
export async function closeAll(resources: readonly Closable[]): Promise<void> {
  const closings = resources.map(async (resource) => resource.close());
  await failureOf(withDeadline(Promise.allSettled(closings), "everything is closed"));
}
