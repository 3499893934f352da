// Instructions for recovering from a corrupted database file, shared by error hints in the engine
// and the store.

const ANY_FILE = "sqlite/database-*.sqlite";

export function exportStep(file: string = ANY_FILE): string {
  return (
    "restore a backup, which loses all later writes, or export the intact data: " +
    `pass a copy of ${file} as the option from, ` +
    'with a new data directory. See "Export the intact data" in the guide on SQLite disks'
  );
}

export function rebuildOrExport(file?: string): string {
  return (
    "check the disk. If other nodes have an intact database, move the data directory aside, " +
    "and start with an empty data directory: this node copies the database. " +
    `Otherwise ${exportStep(file)}`
  );
}
