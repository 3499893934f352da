// The public API of @quorate/storage-sqlite.

export { sqliteLogStorage } from "./log/log-storage.ts";
export type { SqliteLogStorageOptions } from "./log/log-storage.ts";
export { sqliteSnapshotStore } from "./snapshots/snapshot-store.ts";
export type { SqliteSnapshotStoreOptions } from "./snapshots/snapshot-store.ts";
export { sqlite } from "./sqlite.ts";
