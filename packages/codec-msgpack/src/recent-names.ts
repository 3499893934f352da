// A cache of decoded names. Every message repeats the same few names: of the cluster, the servers
// and their incarnations. Building a new string for each name would cost more than the rest of a
// short message.

const PLACES = 256;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const recent: string[] = Array.from({ length: PLACES }, () => "");

/** Decodes UTF-8 from `start` to `end` (exclusive). Throws a `TypeError` for invalid bytes. */
export function decodeName(bytes: Uint8Array, start: number, end: number): string {
  let hash = 0;
  for (let at = start; at < end; at += 1) hash = (31 * hash + (bytes[at] ?? 0)) % PLACES;
  const known = recent[hash] ?? "";
  if (known.length === end - start && isAsciiAt(bytes, start, known)) return known;
  const name = utf8.decode(bytes.subarray(start, end));
  recent[hash] = name;
  return name;
}

function isAsciiAt(bytes: Uint8Array, start: number, name: string): boolean {
  for (let at = 0; at < name.length; at += 1) {
    const unit = name.charCodeAt(at);
    // Only in ASCII does an equal byte mean an equal character.
    if (unit >= 0x80 || unit !== bytes[start + at]) return false;
  }
  return true;
}
