// The options of the log storage and their bounds. The snapshot store declares its options in
// snapshots/file-snapshot-store.ts, and checks them with `directoryOf`.

import { resolve } from "node:path";
import { check, schema } from "@quorate/contracts/adapter-kit";

/** An event that an operator should see, usually in the node's diagnostic log. */
export type FileLogEvent =
  | {
      /**
       * During `load`: removed the remains of a write that was torn by a crash and never
       * acknowledged.
       */
      readonly type: "tornWriteRemoved";
      readonly file: string;
      /** The offset in the file at which the log now ends. */
      readonly offset: number;
      readonly bytes: number;
    }
  | {
      /**
       * The next segment or the metadata file could not be created. The log can still take
       * `remainingBytes`.
       *
       * If the disk is full, the store sets `isDiskLow`, retries, and delays the writes that
       * do not fit. After any other error, the store fails if it still cannot create the file when
       * the file is needed.
       */
      readonly type: "nextSegmentFailed";
      readonly file: string;
      /** The system's error code, such as `ENOSPC`. */
      readonly reason: string;
      readonly remainingBytes: number;
      /** Tells the operator what to do. */
      readonly hint: string;
    }
  | {
      /** The disk has space for this file again. The store has resumed. */
      readonly type: "spaceReturned";
      readonly file: string;
    };

/** The directory of the log, and its limits. All options except `directory` have a default. */
export type FileLogStorageOptions = {
  /** Directory of the log, created if it does not exist. Each node needs its own. */
  readonly directory: string;
  /**
   * Size of a segment file, allocated at once. 8 KiB to 1 GiB, default 8 MiB. A larger write gets a
   * larger segment.
   */
  readonly segmentBytes?: number | undefined;
  /**
   * Maximum bytes of queued writes. Further writes are rejected with `QUORATE_BUSY`. At least 1
   * MiB, default 256 MiB.
   */
  readonly maxQueuedBytes?: number | undefined;
  /**
   * Time without writes after which the log is sealed. After a seal, corruption of the last write
   * is detected instead of being mistaken for a torn write. 1 to 60,000 ms, default 100 ms.
   */
  readonly sealAfterMs?: number | undefined;
  /** Receives the events of the store. Must not throw. */
  readonly onEvent?: ((event: FileLogEvent) => void) | undefined;
};

/** The options with defaults applied. */
export type LogSettings = {
  readonly [Key in keyof FileLogStorageOptions]-?: NonNullable<FileLogStorageOptions[Key]>;
};

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

const { callback, exactObject, optional, text, wholeNumber } = schema;

const logOptions = exactObject<FileLogStorageOptions>({
  directory: text,
  segmentBytes: optional(wholeNumber({ from: 8 * kibibyte, to: 1024 * mebibyte })),
  maxQueuedBytes: optional(wholeNumber({ from: mebibyte })),
  sealAfterMs: optional(wholeNumber({ from: 1, to: 60_000 })),
  onEvent: optional(callback),
});

const hint = "Correct this option of the store. The options after it were not checked yet.";

/**
 * Validates the options and applies defaults. Throws `QUORATE_OPTIONS_INVALID` for the first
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

/** Returns the absolute path of the option `directory`. Throws `QUORATE_OPTIONS_INVALID`. */
export function directoryOf(options: { readonly directory: string }): string {
  check(exactObject({ directory: schema.text }), {
    name: "",
    value: options,
    hint: "Pass { directory }.",
  });
  return resolve(options.directory);
}
