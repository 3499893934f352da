// Instructions for recovering from a corrupted database file, shared by error hints in the engine
// and the store.

const ANY_FILE = "sqlite/database-*.sqlite";

export function exportStep(file: string = ANY_FILE): string {
  return (
    "restore a backup (which loses all later writes), or export the intact data by starting " +
    `with a new data directory and setting the \`from\` option to a copy of ${file}. See ` +
    '"Export the intact data" in the SQLite disks guide'
  );
}

export function rebuildOrExport(file?: string): string {
  return (
    "check the disk. If other nodes have an intact database, move this node's data directory " +
    "aside and restart it with an empty one, so that it copies the database from them. " +
    `Otherwise, ${exportStep(file)}`
  );
}
