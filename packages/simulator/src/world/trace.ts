// Keeps a running hash of all events, plus the most recent events for use in failure reports. Two
// runs with the same hash had the same events at the same times.

/** How many recent events to keep for failure reports. */
const KEPT_EVENTS = 120;

type Note = Readonly<{
  atMs: number;
  kind: string;
  subject: string;
  number: number;
  detail: unknown;
}>;

/** Records the events in a run. */
export class Trace {
  /** Called for every recorded event. */
  onNote: ((note: Note) => void) | undefined;
  readonly #time: { readonly nowMs: number };
  readonly #codes = new Map<string, number>();
  /** The most recent events, oldest first. */
  readonly #latest: Note[] = [];
  #low = 0x811c9dc5 | 0;
  #high = 0x2545f491 | 0;

  constructor(time: { readonly nowMs: number }) {
    this.#time = time;
  }

  /**
   * Records an event. The hash covers the time, `kind`, `subject` and `number`, but not `detail`.
   */
  note(kind: string, subject: string, number = 0, detail: unknown = number): void {
    const note = { atMs: this.#time.nowMs, kind, subject, number, detail };
    this.#fold(Math.round(note.atMs * 1000) | 0);
    this.#fold(this.#codes.getOrInsert(kind, this.#codes.size + 1));
    this.#fold(this.#codes.getOrInsert(subject, this.#codes.size + 1));
    this.#fold(number | 0);
    this.#latest.push(note);
    if (this.#latest.length > KEPT_EVENTS) this.#latest.shift();
    this.onNote?.(note);
  }

  /** Returns the hash as 16 hexadecimal digits. */
  hash(): string {
    return [this.#high, this.#low]
      .map((half) => (half >>> 0).toString(16).padStart(8, "0"))
      .join("");
  }

  /** Formats the most recent events, one per line, oldest first. */
  describeLatest(): readonly string[] {
    return this.#latest.map(
      (note) => `${note.atMs.toFixed(3).padStart(11)} ms  ${describeNote(note)}`,
    );
  }

  #fold(value: number): void {
    this.#low = Math.imul(this.#low ^ value, 0x01000193);
    this.#high = Math.imul(this.#high ^ (this.#low >>> 15) ^ value, 0x85ebca6b);
  }
}

/** Formats an event as a single line, without a timestamp. */
function describeNote({ kind, subject, detail }: Note): string {
  const words =
    typeof detail === "object" && detail !== null
      ? Object.entries(detail).map(([name, value]) => `${name}=${describeValue(value)}`)
      : [describeValue(detail)];
  return `${kind.padEnd(12)} ${subject.padEnd(8)} ${words.join(" ")}`;
}

function describeValue(value: unknown): string {
  if (value instanceof Uint8Array) return `(${value.length} bytes)`;
  if (Array.isArray(value)) return `[${value.map(describeEntry).join(" ")}]`;
  return typeof value === "string" ? value : (JSON.stringify(value) ?? "undefined");
}

/** Formats a log entry as `index:term`, leaving out its data. */
function describeEntry(item: unknown): string {
  if (typeof item !== "object" || item === null || !("index" in item && "term" in item)) {
    return describeValue(item);
  }
  return `${describeValue(item.index)}:${describeValue(item.term)}`;
}
