// The service that the tests of this package operate: locks, and no routes of its own.

import { locks } from "@quorate/locks";
import type { State } from "@quorate/state";
import type { ServiceDefinition } from "../../src/service/start-service.ts";

export const locksService: ServiceDefinition<State> = {
  state: { locks: locks.state },
  version: "9.9.9",
};
