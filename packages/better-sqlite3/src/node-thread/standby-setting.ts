// Rejects an application that was started without `QUORATE_STANDBY` in a cluster that uses it. Its
// writes wouldn't be fenced, so it would silently run alongside the active instance.

import type { Database } from "@quorate/sqlite";
import { rejection } from "../failures.ts";

/** Throws if any node has ever been active. Only call this if `QUORATE_STANDBY` isn't set. */
export function checkStandbyIsUnused({ engine }: Database): void {
  if (engine.summary.catalog.fence === undefined) return;
  throw rejection(
    "QUORATE_OPTIONS_INVALID",
    "this cluster uses standby mode, but the QUORATE_STANDBY environment variable isn't set " +
      "here, so two instances of the application could write at the same time",
    "set QUORATE_STANDBY=true, as on the other nodes. Only set QUORATE_STANDBY=false if this " +
      "process can safely run alongside the active instance, as a one-off command usually can",
  );
}
