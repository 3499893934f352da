// The public API of @quorate/storage-sqlite.

export { sqliteLogStorage } from "./log-storage.ts";
export type { SqliteLogStorageOptions } from "./log-storage.ts";
export { sqliteSnapshotStore } from "./snapshot-store.ts";
export type { SqliteSnapshotStoreOptions } from "./snapshot-store.ts";
export { sqlite } from "./sqlite.ts";
