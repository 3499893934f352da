// Finds the encryption keys for the commands that read an archive. There's no flag for the key
// itself, because flags are visible in `ps` and in the shell's history.

import type { ArchiveKey } from "@quorate/raft";
import { parseKeys } from "@quorate/raft/internal";
import type { Command } from "commander";
import { type ArchiveKeyOptions, readArchiveKey, withEnvironment } from "quorate/internal";
import type { Cli } from "../program/cli.ts";

export type ArchiveKeyFlags = { readonly archiveKeyFile?: string };

export function addArchiveKeyOption(command: Command): Command {
  return command.option(
    "--archive-key-file <file>",
    "file containing the archive's encryption keys (default: QUORATE_ARCHIVE_KEY or " +
      "QUORATE_ARCHIVE_KEY_FILE)",
  );
}

/**
 * Returns the keys from the flag, the environment or `configured`, in that order of precedence.
 * Rejects with `QUORATE_OPTIONS_INVALID` if they're malformed or can't be read.
 */
export function archiveKeyOf(
  { io }: Cli,
  { archiveKeyFile }: ArchiveKeyFlags,
  configured: ArchiveKeyOptions = {},
): Promise<ArchiveKey | undefined> {
  const { QUORATE_ARCHIVE_KEY, QUORATE_ARCHIVE_KEY_FILE } = io.env;
  const variables = { QUORATE_ARCHIVE_KEY, QUORATE_ARCHIVE_KEY_FILE };
  return withEnvironment({ archiveKeyFile }, variables, async (options) => {
    const key = readArchiveKey(options) ?? readArchiveKey(configured);
    return key === undefined ? undefined : parseKeys(key);
  });
}
