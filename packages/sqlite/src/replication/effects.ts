// The bytes that the log carries for a database. The changes of an effect batch are one part. The
// changes of a large transaction are several parts, one in each batch, and only the last publishes
// them.
//
//   part     format · position · is last · count · pages · [summary, in the last part]
//   page     page number · checksum of the new version · difference from the previous version

import { QuorateError } from "@quorate/contracts";
import { Decoder, type Encoder } from "@quorate/state/internal";

const FORMAT = 1;

export type PartHeader = {
  /** The position among the parts of one change, from 0. */
  readonly position: number;
  readonly isLast: boolean;
};

export type ChangedPage = {
  readonly pageNumber: number;
  readonly checksum: number;
  /** The result of `differenceOf`. */
  readonly difference: Uint8Array;
};

export type Part = PartHeader & {
  readonly pages: readonly ChangedPage[];
  /** The reader of the summary. */
  readonly rest: Decoder;
};

export function writePartHeader(writer: Encoder, header: PartHeader, pageCount: number): void {
  writer.values(FORMAT, header.position, header.isLast, pageCount);
}

export function writeChangedPage(writer: Encoder, page: ChangedPage): void {
  // A signed number needs fewer bytes.
  writer.values(page.pageNumber, page.checksum | 0);
  writer.block(page.difference);
}

/** The differences of the result share the memory of `effects`. */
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

/** Throws `QUORATE_VERSION_MISMATCH/log` for the bytes of a later version of this package. */
export function checkFormat(reader: Decoder): void {
  const format = reader.wholeNumber(0);
  if (format === FORMAT) return;
  const message = `the database has the format ${format}, which this version cannot read`;
  throw new QuorateError({ code: "QUORATE_VERSION_MISMATCH", reason: "log", message });
}
