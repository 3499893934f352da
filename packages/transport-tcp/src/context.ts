// State shared by the listener and all connections while the transport is running.

import type { Envelope, TransportEvent, TransportIdentity } from "@quorate/contracts";
import type { UnknownEnvelope } from "@quorate/contracts/adapter-kit";
import type { Certificates } from "./certificates.ts";
import type { Directory } from "./directory.ts";
import type { Names } from "./names.ts";
import type { Settings } from "./options.ts";

export type Context = {
  readonly identity: TransportIdentity;
  /**
   * A random ID that distinguishes this transport from another process running on a copy of the
   * same store.
   */
  readonly instance: string;
  readonly settings: Settings;
  readonly directory: Directory;
  readonly names: Names;
  /** Only set when the `tls` option is used. */
  readonly certificates: Certificates | undefined;
  /**
   * Outbound links, keyed by peer ID. Calling `dial` connects immediately, skipping any backoff.
   */
  readonly links: ReadonlyMap<string, { dial(): void }>;
  /**
   * Holds a promise for each open outbound socket, so that `close` can wait until they've all been
   * released.
   */
  readonly closings: Set<Promise<void>>;
  readonly deliver: (envelope: Envelope | UnknownEnvelope) => void;
  readonly emit: (event: TransportEvent) => void;
};
