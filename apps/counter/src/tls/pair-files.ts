// Reads and writes the two files of a certificate and its key.

import { existsSync, readFileSync } from "node:fs";
import { QuorateError } from "@quorate/contracts";
import { writeOutputFile } from "../output-file.ts";
import { isPair, type Pair } from "./authority.ts";

/** Returns undefined if both files are missing. Throws `QUORATE_TLS_UNUSABLE` if they are no pair. */
export function readAuthority(cert: string, key: string): Pair | undefined {
  if (!existsSync(cert) && !existsSync(key)) return undefined;
  if (existsSync(cert) && existsSync(key)) {
    const pair = { cert: readFileSync(cert, "utf8"), key: readFileSync(key, "utf8") };
    if (isPair(pair)) return pair;
  }
  throw new QuorateError({
    code: "QUORATE_TLS_UNUSABLE",
    message: `${cert} and ${key} do not belong together, or one of them is missing.`,
    hint: "Restore the missing file, or choose another folder: with a new authority, all nodes need new certificates.",
  });
}

/** The key first, so that a running node never sees a new certificate without it for long; each file appears whole. */
export async function writePair(paths: Pair, pair: Pair): Promise<void> {
  await writeOutputFile(paths.key, [pair.key], 0o600);
  await writeOutputFile(paths.cert, [pair.cert], 0o644);
}
