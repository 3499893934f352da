// Defines and validates the log storage options. The snapshot store's options are declared in
// snapshots/file-snapshot-store.ts and validated with `directoryOf`.

import { resolve } from "node:path";
import { check, schema } from "@quorate/contracts/adapter-kit";

/** An event that operators should know about. These usually belong in the node's diagnostic log. */
export type FileLogEvent =
  | {
      /**
       * `load` discarded a partial write left by a crash. The write had never been acknowledged.
       */
      readonly type: "tornWriteRemoved";
      readonly file: string;
      /** The byte offset in `file` where the log now ends. */
      readonly offset: number;
      readonly bytes: number;
      /** A description of the event, for the log. */
      readonly detail: string;
    }
  | {
      /**
       * The next segment or the metadata file couldn't be created. The log still has room for
       * `remainingBytes` more bytes.
       *
       * If the disk is full, the store sets `isDiskLow`, keeps retrying, and holds back any writes
       * that don't fit. For other errors, it tries once more when the file is needed, and fails if
       * that doesn't work.
       */
      readonly type: "nextSegmentFailed";
      readonly file: string;
      /** The OS error code, such as `ENOSPC`. */
      readonly reason: string;
      readonly remainingBytes: number;
      /** A description of the event, for the log. */
      readonly detail: string;
      /** Advice for the operator on how to fix the problem. */
      readonly hint: string;
    }
  | {
      /** There was enough disk space to create `file`, and the store is back to normal. */
      readonly type: "spaceReturned";
      readonly file: string;
      /** A description of the event, for the log. */
      readonly detail: string;
    };

/** Options for `fileLogStorage`. Only `directory` is required. */
export type FileLogStorageOptions = {
  /** Where to store the log. Created if it doesn't exist. Each node needs its own directory. */
  readonly directory: string;
  /**
   * The size of each segment file, which is allocated up front. Must be between 8 KiB and 1 GiB,
   * and defaults to 8 MiB. A write that's too big for one segment gets a larger segment.
   */
  readonly segmentBytes?: number | undefined;
  /**
   * How many bytes of writes can be queued before further writes are rejected with `QUORATE_BUSY`.
   * Must be at least 1 MiB, and defaults to 256 MiB.
   */
  readonly maxQueuedBytes?: number | undefined;
  /**
   * How long to wait after the last write before sealing the log. Sealing lets recovery detect
   * corruption in the last write instead of mistaking it for a torn write. Must be between 1 and
   * 60,000 ms, and defaults to 100 ms.
   */
  readonly sealAfterMs?: number | undefined;
  /** Called for each `FileLogEvent`. Must not throw. */
  readonly onEvent?: ((event: FileLogEvent) => void) | undefined;
};

/** The options with defaults applied. */
export type LogSettings = {
  readonly [Key in keyof FileLogStorageOptions]-?: NonNullable<FileLogStorageOptions[Key]>;
};

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

const { callback, exactObject, optional, wholeNumber } = schema;

const logOptions = exactObject<FileLogStorageOptions>({
  directory: schema.filePath,
  segmentBytes: optional(wholeNumber({ from: 8 * kibibyte, to: 1024 * mebibyte })),
  maxQueuedBytes: optional(wholeNumber({ from: mebibyte })),
  sealAfterMs: optional(wholeNumber({ from: 1, to: 60_000 })),
  onEvent: optional(callback),
});

const hint = "Fix this storage option. Any options after it haven't been checked yet.";

/**
 * Validates the options and fills in defaults. Throws `QUORATE_OPTIONS_INVALID` for the first
 * invalid option.
 */
export function checkOptions(options: FileLogStorageOptions): LogSettings {
  check(logOptions, { name: "", value: options, hint });
  return {
    directory: resolve(options.directory),
    segmentBytes: options.segmentBytes ?? 8 * mebibyte,
    maxQueuedBytes: options.maxQueuedBytes ?? 256 * mebibyte,
    sealAfterMs: options.sealAfterMs ?? 100,
    onEvent: options.onEvent ?? (() => {}),
  };
}

/**
 * Resolves the `directory` option to an absolute path. Throws `QUORATE_OPTIONS_INVALID` if it's
 * invalid.
 */
export function directoryOf(options: { readonly directory: string }): string {
  check(exactObject({ directory: schema.filePath }), {
    name: "",
    value: options,
    hint: "Pass { directory }.",
  });
  return resolve(options.directory);
}
