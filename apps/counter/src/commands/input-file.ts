// Reads a file that was named on the command line, where `-` stands for standard input.

import { createReadStream } from "node:fs";
import { UsageError } from "@quorate/cli";
import { messageOf } from "@quorate/contracts";

const NEWLINE = 0x0a;

export function openFile(file: string): AsyncIterable<Uint8Array> {
  return file === "-" ? process.stdin : createReadStream(file);
}

export function describeFile(file: string): string {
  return file === "-" ? "standard input" : `"${file}"`;
}

/**
 * Yields each line without its newline. If a line exceeds `maxBytes`, what has been read of it is
 * yielded as the last line, since a device or pipe might never end it.
 *
 * We can't use `node:readline`, which also ends a line at U+2028, silently replaces invalid UTF-8
 * and doesn't limit a line's length.
 */
export async function* linesOf(file: string, maxBytes: number): AsyncIterable<Uint8Array> {
  let unfinished: Uint8Array[] = [];
  let unfinishedBytes = 0;
  try {
    for await (const chunk of openFile(file)) {
      let start = 0;
      for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, start)) {
        yield Buffer.concat([...unfinished, chunk.subarray(start, end)]);
        unfinished = [];
        unfinishedBytes = 0;
        start = end + 1;
      }
      unfinished.push(chunk.subarray(start));
      unfinishedBytes += chunk.length - start;
      if (unfinishedBytes > maxBytes) break;
    }
  } catch (error) {
    const hint = "Check the path, or use `-` to read from standard input.";
    throw new UsageError(`can't read ${describeFile(file)}: ${messageOf(error)}`, hint);
  }
  if (unfinishedBytes > 0) yield Buffer.concat(unfinished);
}
