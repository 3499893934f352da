// Opens the archive given on the command line, with a helpful error if the path turns out to be
// something else.

import { existsSync, readdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Archive } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import { archiveAt, parseLocation } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import { selectArchive } from "../archives.ts";
import { UsageError } from "../program/cli.ts";
import { markedKind } from "./storages.ts";

export async function openArchive(text: string, adapters: Adapters): Promise<Archive> {
  const selected = selectArchive(text, adapters);
  if (selected !== undefined) return selected.create();
  const location = parseLocation(text);
  if (location.type === "directory") checkDirectory(location.path);
  return archiveAt(text);
}

function checkDirectory(path: string): void {
  if (!existsSync(path)) {
    const hint =
      "Mount the share it's on, or pass the directory or URL from the nodes' `archive` option.";
    throw new UsageError(`archive "${path}" doesn't exist`, hint);
  }
  const word = shellWord(path, "path");
  if (!statSync(path).isDirectory()) {
    const hint = `To verify a backup file, run \`quorate snapshot inspect ${word}\``;
    throw new UsageError(`"${path}" is a file, not an archive`, hint);
  }
  const names = readdirSync(path).toSorted();
  if (markedKind(names) !== undefined) {
    const hint =
      `To use its data, run \`quorate recover --data ${word} --into NEW_DIRECTORY\`. If the ` +
      'node has its own state machine, call `recoverCluster()` from "@quorate/raft" instead.';
    throw new UsageError(`"${path}" is a node's data directory, not an archive`, hint);
  }
  if (names.some((name) => isFolderOfCluster(join(path, name)))) return;
  const backup = names.findLast((name) => /\.(snapshot|db|sqlite3?)$/.test(name));
  if (backup !== undefined) {
    const file = shellWord(join(path, backup), "path");
    const hint = `Specify one of the files in it, for example \`quorate restore ${file}\``;
    throw new UsageError(`"${path}" is a directory of backup files, not an archive`, hint);
  }
  if (isFolderOfCluster(path)) {
    const hint = `Use "${dirname(path)}" instead, and select the cluster with \`--cluster-id\`.`;
    throw new UsageError(`"${path}" is a subdirectory of an archive, not its root`, hint);
  }
}

function isFolderOfCluster(path: string): boolean {
  return ["log", "snapshots"].some((name) => existsSync(join(path, name)));
}
