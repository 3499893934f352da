// Makes the user choose how many instances of the application a cluster runs. There's no safe
// default: several instances overwrite each other's changes unless they were designed not to, while
// standby mode would take most of a multi-instance application's servers out of service.

import { rejection } from "../failures.ts";
import { usesStandby } from "../variables.ts";

/** Throws if `QUORATE_STANDBY` isn't set. Only call this for a node that's part of a cluster. */
export function requireStandbySetting(): void {
  if (usesStandby() !== undefined) return;
  throw rejection(
    "QUORATE_OPTIONS_INVALID",
    "this node is part of a cluster, but the QUORATE_STANDBY environment variable isn't set, so " +
      "the driver doesn't know whether several instances of the application may run at once",
    "set QUORATE_STANDBY=true on every node to run one instance at a time, which is right for " +
      "any application that was written for a single process. Set QUORATE_STANDBY=false if it's " +
      "designed to run as several instances, or for a one-off command. If other nodes are still " +
      "running without the variable, set it to false on all of them first, because true would " +
      "make their statements fail",
  );
}
