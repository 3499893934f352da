// Opens, closes and reopens a log storage or a snapshot store under test, as a restarted server does.

import { skipTest, type TestFramework, withDeadline } from "./harness.ts";

export type AnyStore = { load(): Promise<unknown>; close(): Promise<void> };
type Loaded<Store extends AnyStore> = Awaited<ReturnType<Store["load"]>>;

/** The setup of a suite for stores. `Location` identifies the stored data, for example a path. */
export type StoreSetup<Location, Store> = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Creates an empty location. The caller deletes it after the tests. */
  newLocation(): Location | Promise<Location>;
  /** Creates a store at the location, without loading it. Called again for the same location after `close`. */
  open(location: Location): Store | Promise<Store>;
  /** Set, with the reason, if stored data cannot be opened again. The tests that reopen a store are then skipped. */
  readonly cannotReopen?: string;
};

/** An open store, with the result of its latest `load`. */
export type StoreSession<Location, Store extends AnyStore> = {
  readonly location: Location;
  store: Store;
  loaded: Loaded<Store>;
  /** Closes the store, opens its location again and loads it. */
  reopen(): Promise<Loaded<Store>>;
};

type Check<Location, Store extends AnyStore> = (session: StoreSession<Location, Store>) => Promise<void>;

/** Opens and loads the location, runs the check, and closes the store in any case. */
export async function withStore<Location, Store extends AnyStore>(
  setup: StoreSetup<Location, Store>,
  location: Location,
  check: Check<Location, Store>,
): Promise<void> {
  let store: Store = await setup.open(location);
  // The compiler does not carry the result type through a generic method call.
  const load = async () => (await store.load()) as Loaded<Store>;
  try {
    const session: StoreSession<Location, Store> = {
      location,
      store,
      loaded: await load(),
      async reopen(): Promise<Loaded<Store>> {
        await store.close();
        session.store = store = await setup.open(location);
        return (session.loaded = await load());
      },
    };
    await check(session);
  } finally {
    await store.close();
  }
}

/** Returns the functions that declare a test with a new store. Tests declared with `reopenLaw` open it several times. */
export function storeLaws<Location, Store extends AnyStore>(
  framework: TestFramework,
  setup: StoreSetup<Location, Store>,
): Record<"law" | "reopenLaw", (title: string, check: Check<Location, Store>) => void> {
  const law = (title: string, check: Check<Location, Store>): void => {
    framework.test(title, async () =>
      withStore(setup, await setup.newLocation(), (session) => withDeadline(check(session), title, 60_000)),
    );
  };
  const reason = setup.cannotReopen;
  return { law, reopenLaw: reason === undefined ? law : (title) => skipTest(framework, { title, reason }) };
}
