// The format of database changes in the Raft log. Each effect batch normally carries its changes as
// a single *part*. A large transaction is split into several parts, one per batch, and only becomes
// visible once the final part is applied.
//
//   part     format · position · is last · count · pages · [summary, in the last part]
//   page     page number · checksum of the new version · diff from the previous version

import { QuorateError } from "@quorate/contracts";
import { Decoder, type Encoder } from "@quorate/state/internal";

const FORMAT = 1;

export type PartHeader = {
  /** The zero-based index of this part within its change. */
  readonly position: number;
  readonly isLast: boolean;
};

export type ChangedPage = {
  readonly pageNumber: number;
  readonly checksum: number;
  /** The page diff, as encoded by `differenceOf`. */
  readonly difference: Uint8Array;
};

export type Part = PartHeader & {
  readonly pages: readonly ChangedPage[];
  /** A decoder positioned just after the pages, where the final part has its summary. */
  readonly rest: Decoder;
};

export function writePartHeader(writer: Encoder, header: PartHeader, pageCount: number): void {
  writer.values(FORMAT, header.position, header.isLast, pageCount);
}

export function writeChangedPage(writer: Encoder, page: ChangedPage): void {
  // Convert the checksum to a signed integer, which takes fewer bytes to encode.
  writer.values(page.pageNumber, page.checksum | 0);
  writer.block(page.difference);
}

/** Decodes a part without copying it, so the returned diffs share memory with `effects`. */
export function decodePart(effects: Uint8Array): Part {
  const reader = new Decoder(effects);
  checkFormat(reader);
  return {
    position: reader.wholeNumber(0),
    isLast: reader.value() === true,
    pages: reader.list(() => ({
      pageNumber: reader.wholeNumber(1),
      checksum: reader.wholeNumber(-(2 ** 31)) >>> 0,
      difference: reader.block(),
    })),
    rest: reader,
  };
}

export function writeFormat(writer: Encoder): void {
  writer.value(FORMAT);
}

/**
 * Throws `QUORATE_VERSION_MISMATCH/log` if the data was written by a newer version of this package.
 */
export function checkFormat(reader: Decoder): void {
  const format = reader.wholeNumber(0);
  if (format === FORMAT) return;
  const message = `the database uses format ${format}, which this version of Quorate can't read`;
  throw new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}
