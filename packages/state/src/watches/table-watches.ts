// Connects a node's watches to its tables, so that they see writes and can follow change feeds.

import { ChangePages, milestoneKey } from "../changes/change-pages.ts";
import { changesPath } from "../changes/page.ts";
import type { TableEngine } from "../engine/table-engine.ts";
import type { WatchedState } from "./shared-watch.ts";
import { Watches } from "./watches.ts";

type TableWatchesParts = WatchedState & {
  /**
   * Returns the cluster ID, which is embedded in change feed cursors. Throws if the ID isn't known
   * yet.
   */
  readonly clusterId: () => string;
};

/**
 * Handles queries for the next page of a change feed directly, and delegates all other queries to
 * `parts.query`.
 */
export class TableWatches extends Watches {
  constructor(tables: TableEngine, parts: TableWatchesParts) {
    const pages = new ChangePages(tables);
    super({
      ...parts,
      query: (call, observer) =>
        call.path === changesPath
          ? pages.read(call.input, { clusterId: parts.clusterId(), observer })
          : parts.query(call, observer),
    });
    let milestone = tables.feedMilestone;
    tables.subscribe({
      onWrite: (table, key) => this.written(table, key),
      onCommit: () => {
        if (tables.feedMilestone === milestone) return;
        milestone = tables.feedMilestone;
        this.written(changesPath, milestoneKey);
      },
      onReplaced: () => this.replaced(),
    });
  }
}
