// Helpers for tests that encrypt an archive on disk. These keys are public, so never use them for
// real data.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "./temporary-directory.ts";

export const archiveKeys = {
  right: "AGE-SECRET-KEY-1RW0DWANAAP3VYF4JF8UZE4TJJQ2XGEH0KX0QE9XHYLCQAAL6EZCQFZEV5A",
  wrong: "AGE-SECRET-KEY-1F9GPCAWXU93XKSPXYY5ME0W873PDQV8R5SJEFVLUCJ37D6CFTJ8SXVXZ3K",
  retired: "AGE-SECRET-KEY-18FU3URY6EQ9J43JFFETYG0YXPUDU75U5X2DQUZ6A5C790PG7PTWQPLNVMR",
} as const;

/** Matches any of the keys, even if it's missing its prefix or its end. */
export const anyArchiveKey: RegExp = new RegExp(
  Object.values(archiveKeys)
    .map((key) => key.slice(20, 40))
    .join("|"),
  "i",
);

/** Writes a temporary key file with a comment in it, like `age-keygen` does. Returns its path. */
export function keyFileWith(key: string): string {
  const path = join(temporaryDirectory(), "archive.key");
  writeFileSync(path, `# created for a test\n${key}\n`);
  return path;
}

/** Returns the paths of all the files under `directory` that contain `text`. */
export function filesContaining(directory: string, text: string): readonly string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => readFileSync(path).includes(text));
}
