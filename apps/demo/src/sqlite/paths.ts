// The files that the demo shares with all nodes. They lie beside the data directories.

import { join } from "node:path";

export function archiveBeside(data: string): string {
  return join(data, "../archive");
}

export function restoredFileBeside(data: string): string {
  return join(data, "../before.db");
}
