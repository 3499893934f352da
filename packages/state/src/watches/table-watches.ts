// Connects the watches of a node to its tables: to their writes, and to their change feeds.

import { ChangePages } from "../changes/change-pages.ts";
import { changesPath } from "../changes/page.ts";
import type { TableEngine } from "../engine/table-engine.ts";
import type { WatchedState } from "./shared-watch.ts";
import { Watches } from "./watches.ts";

type TableWatchesParts = WatchedState & {
  /** Returns the id of the cluster, which cursors contain. Throws while the id is unknown. */
  readonly clusterId: () => string;
};

/** Serves the query for the next page of a feed itself, and passes other queries to `query`. */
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
    tables.subscribe({
      onWrite: (table, key) => {
        this.written(table, key);
        this.written(changesPath, table);
      },
      onReplaced: () => this.replaced(),
    });
  }
}
