// Groups an import's records into atomic batches, and keeps a few of them in flight.

import { codeOf } from "@quorate/contracts";
import type { Context } from "./arguments.ts";
import { describeCounts, type ImportedRecord } from "./export-format.ts";
import { retryWhileThrottled } from "./throttling.ts";
import { MAX_BYTES } from "./value-source.ts";

/** An error, and the first and last lines that it concerns. */
export type Failure = { readonly error: unknown; readonly line: number; readonly lastLine: number };

type Batch = {
  readonly records: ImportedRecord[];
  readonly keys: Set<string>;
  readonly line: number;
  lastLine: number;
  sizeBytes: number;
};

/**
 * The limit on a batch's JSON. It leaves room for the binary encoding, which is more than twice as
 * large for a list of short fractions. A longer line gets a batch of its own.
 */
const MAX_BATCH_BYTES = MAX_BYTES / 4;
const MAX_BATCH_RECORDS = 1000;
const MAX_IN_FLIGHT = 4;

export class BatchWriter {
  /** The number of records that the cluster has acknowledged. */
  readonly imported = { counters: 0, registers: 0 };
  /** The earliest batch that failed. No further batches are sent once this is set. */
  failure: Failure | undefined;
  readonly #cli: Context;
  readonly #inFlight = new Map<Batch, Promise<void>>();
  #open: Batch | undefined;

  constructor(cli: Context) {
    this.#cli = cli;
  }

  /** Resolves once there's room for another record. */
  async add(
    record: ImportedRecord,
    { line, sizeBytes }: { readonly line: number; readonly sizeBytes: number },
  ): Promise<void> {
    if (this.#open !== undefined && !hasRoom(this.#open, sizeBytes)) await this.#sendOpenBatch();
    this.#open ??= { records: [], keys: new Set(), line, lastLine: line, sizeBytes: 0 };
    this.#open.records.push(record);
    this.#open.keys.add("name" in record ? record.name : record.key);
    this.#open.lastLine = line;
    this.#open.sizeBytes += sizeBytes;
  }

  /** Sends the remaining records, and waits until every batch has succeeded or failed. */
  async finish(): Promise<void> {
    await this.#sendOpenBatch();
    await Promise.all(this.#inFlight.values());
  }

  async #sendOpenBatch(): Promise<void> {
    const batch = this.#open;
    if (batch === undefined) return;
    this.#open = undefined;
    while (this.#mustWait(batch)) await Promise.race(this.#inFlight.values());
    if (this.failure !== undefined) return;
    const sending = this.#send(batch).finally(() => this.#inFlight.delete(batch));
    this.#inFlight.set(batch, sending);
  }

  #mustWait({ keys }: Batch): boolean {
    // The first batch goes alone, so that the others are pinned to the cluster that it reached.
    const isFirst = this.imported.counters + this.imported.registers === 0;
    if (this.#inFlight.size >= (isFirst ? 1 : MAX_IN_FLIGHT)) return true;
    // Batches can overtake each other, and a repeated key has to end up with its last value.
    return this.#inFlight.keys().some((earlier) => !earlier.keys.isDisjointFrom(keys));
  }

  async #send(batch: Batch): Promise<void> {
    const { records, line, lastLine } = batch;
    try {
      await retryWhileThrottled(() => write(this.#cli, records));
    } catch (error) {
      if (line < (this.failure?.line ?? Infinity)) this.failure = { error, line, lastLine };
      return;
    }
    for (const record of records) this.imported["name" in record ? "counters" : "registers"] += 1;
    this.#cli.showProgress(`imported ${describeCounts(this.imported)}`);
  }
}

function hasRoom(batch: Batch, sizeBytes: number): boolean {
  if (batch.records.length === MAX_BATCH_RECORDS) return false;
  return batch.sizeBytes + sizeBytes <= MAX_BATCH_BYTES;
}

async function write(cli: Context, records: readonly ImportedRecord[]): Promise<void> {
  try {
    await cli.writeBatch((call) =>
      records.map((each) => ("name" in each ? call.counters.set(each) : call.registers.set(each))),
    );
  } catch (error) {
    const only = records.length === 1 ? records[0] : undefined;
    if (codeOf(error) !== "QUORATE_TOO_LARGE" || only === undefined || "name" in only) throw error;
    // A request holds about 1 MiB in either protocol, but numbers can be shorter in JSON. A value
    // that was stored over HTTP may therefore be too large for the client's binary protocol.
    const { key, ...body } = only;
    await cli.put(`/v1/registers/${encodeURIComponent(key)}`, body);
  }
}
