// Closes every store that a test has opened, even if the test fails. A store that stayed open would
// keep its lock or its thread, so later tests would fail or the test runner would hang.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { failureOf, withDeadline } from "./harness.ts";
import type { StoreSetup } from "./stores.ts";

const { port } = schema;

type Closable = { close(): Promise<void> };

export type TrackedSetup<Setup> = {
  /** A proxy of the setup that records every store that it opens. */
  readonly options: Setup;
  /** Closes the recorded stores. */
  readonly cleanUp: () => Promise<void>;
};

export function trackStores<Setup extends StoreSetup<unknown, Closable>>(
  setup: Setup,
): TrackedSetup<Setup> {
  checkArgument(port("the setup of a suite", "open"), "options", setup);
  const stores: Closable[] = [];
  const tracked = (open: Setup["open"]) => {
    const openAndRecord = async (location: unknown) => {
      const store = await open.call(setup, location);
      stores.push(store);
      return store;
    };
    // A child process finds the function by its name.
    return Object.defineProperty(openAndRecord, "name", { value: open.name });
  };
  // The setup may be an instance of a class. Unlike a copy, a proxy keeps its inherited methods and
  // can call them with the right `this`.
  const options = new Proxy(setup, {
    get(target, name) {
      // The cast matters only for the two methods that open a store.
      const member = Reflect.get(target, name) as Setup["open"];
      if (typeof member !== "function") return member;
      return name === "open" || name === "openOnSmallDisk" ? tracked(member) : member.bind(target);
    },
  });
  return { options, cleanUp: () => closeAll(stores.splice(0)) };
}

/**
 * Closes the resources within a deadline, and ignores errors. Other tests check `close`, and an
 * error here would hide the original failure of the test.
 */
export async function closeAll(resources: readonly Closable[]): Promise<void> {
  const closings = resources.map(async (resource) => resource.close());
  await failureOf(withDeadline(Promise.allSettled(closings), "everything is closed"));
}
