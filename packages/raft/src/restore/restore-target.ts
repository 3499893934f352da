// Writes a restore into the loaded stores of a node that starts. It uses only their ports, so it
// needs no second directory, and works with any storage.
//
// The first write marks the metadata with `unfinishedRestore`, and the last write removes that
// mark. No node runs on a store with the mark, so a retry can replace its data without any loss.

import { QuorateError, type StoredSnapshot, type StoreIdentity } from "@quorate/contracts";
import { type Metadata, parseMetadata } from "../members/identity/metadata.ts";
import { randomId, secureRandom } from "../members/identity/random-id.ts";
import { withNewRun } from "../members/identity/store-history.ts";
import type { AnyNodeOptions } from "../start/options.ts";
import { claimIdentity, type LoadedStores } from "../start/recovery.ts";
import { type ClusterData, fillStores, type Stores } from "./new-cluster.ts";
import { summarizeLog } from "./stored-log.ts";

export class RestoreTarget {
  /** True if the stores have data that no restore may replace. */
  readonly hasOwnData: boolean;
  /** True once this start, or an earlier one, has found a cluster in the archive. */
  hasBegun: boolean;
  readonly #loaded: LoadedStores & Pick<Stores, "snapshots">;
  readonly #options: AnyNodeOptions;
  #identity: StoreIdentity | undefined;
  /** No attempt has saved a later term. The term of a store must never decrease. */
  #term: number;
  /** The metadata of the latest attempt. */
  #marked: Metadata | undefined;

  constructor(loaded: LoadedStores, options: AnyNodeOptions) {
    const { stored, snapshot, snapshots } = loaded;
    if (snapshots === undefined) throw noSnapshotStore();
    const metadata = parseMetadata(stored.metadata);
    // Metadata that was copied from another store must not release this data.
    const isOwn = metadata?.incarnation === stored.identity?.incarnation;
    this.hasBegun = isOwn && metadata?.unfinishedRestore !== undefined;
    this.hasOwnData = !this.hasBegun && (stored.log.lastIndex > 0 || snapshot !== undefined);
    this.#marked = this.hasBegun ? metadata : undefined;
    this.#term = stored.hardState.term;
    this.#loaded = { ...loaded, snapshots };
    this.#options = options;
  }

  /** Can be called again after a failure. `confirm` may throw to leave the restore unfinished. */
  async write(data: ClusterData, confirm: () => Promise<void>): Promise<LoadedStores> {
    const { storage, cluster } = this.#options;
    const { stored, snapshot, snapshots } = this.#loaded;
    this.#identity ??= await claimIdentity(stored, snapshot, this.#options);
    const identity = this.#identity;
    const earlier = await this.#latestSnapshot();
    const source = this.#hasSnapshotOf(data, earlier) ? undefined : data.source;
    const marked = await this.#mark(data, identity);
    const { clusterId, incarnation } = marked;
    const term = Math.max(data.term, this.#term);
    this.#term = term + 1;
    await this.#clearLog(term, earlier);

    const commands = this.#options.restoreCommands?.() ?? [];
    const written = await fillStores(
      { ...data, source, term },
      { cluster, id: identity.nodeId, commands, clusterId, incarnation },
      { storage, snapshots },
    );
    const summary = await summarizeLog(storage, data.base, written.index + commands.length);
    await confirm();
    const metadata = JSON.stringify({
      ...marked,
      descent: data.descent,
      unfinishedRestore: undefined,
    });
    await storage.writeMetadata(metadata);
    const hardState = { term: written.term, votedFor: undefined };
    const restored = { ...summary, identity, hardState, metadata };
    return { stored: restored, snapshot: await this.#latestSnapshot(), snapshots };
  }

  /** A store only replaces its snapshot by a later one, so this throws for any other snapshot. */
  #hasSnapshotOf(data: ClusterData, earlier: StoredSnapshot | undefined): boolean {
    if (earlier === undefined || earlier.index < data.base.index) return false;
    if (this.#marked?.unfinishedRestore === nameOfSnapshot(data)) return true;
    throw new QuorateError({
      code: "QUORATE_NOT_RESTORABLE",
      reason: "unfinished",
      message: "an unfinished restore has stored a snapshot that this archive does not continue",
      hint: "check the option archive. If it is right, move the data directory aside",
    });
  }

  async #mark(data: ClusterData, { incarnation }: StoreIdentity): Promise<Metadata> {
    const { storage, random = secureRandom } = this.#options;
    // The snapshot of an earlier attempt has the cluster id of that attempt.
    const clusterId = this.#marked?.clusterId ?? randomId(random);
    const history = withNewRun(undefined, random);
    const unfinishedRestore = nameOfSnapshot(data);
    this.#marked = { clusterId, incarnation, history, peers: [], unfinishedRestore };
    await storage.writeMetadata(JSON.stringify(this.#marked));
    return this.#marked;
  }

  /** Deletes the entries of an earlier attempt. */
  async #clearLog(term: number, earlier: StoredSnapshot | undefined): Promise<void> {
    const { storage } = this.#options;
    // After a crash, a base with a later term than the saved term would count as corruption.
    await storage.write({ hardState: { term, votedFor: undefined }, entries: [] });
    if (earlier !== undefined) await storage.compact({ index: earlier.index, term: earlier.term });
    await storage.write({ truncateFrom: (earlier?.index ?? 0) + 1, entries: [] });
  }

  async #latestSnapshot(): Promise<StoredSnapshot | undefined> {
    const reader = await this.#loaded.snapshots.openLatest();
    await reader?.close();
    return reader?.snapshot;
  }
}

function nameOfSnapshot({ clusterId, base, source }: ClusterData): string {
  return [clusterId, base.index, base.term, source?.snapshot.sizeBytes].join("-");
}

function noSnapshotStore(): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: "restoreIfEmpty needs a snapshot store, but the option storage has only a log",
    hint: "set snapshots.store too",
    details: { option: "snapshots.store" },
  });
}
