// The state that the listener and all connections of a started transport share.

import type { Envelope, TransportEvent, TransportIdentity } from "@quorate/contracts";
import type { Certificates } from "./certificates.ts";
import type { Directory } from "./directory.ts";
import type { Names } from "./names.ts";
import type { Settings } from "./options.ts";

export type Context = {
  readonly identity: TransportIdentity;
  /** Random. It tells this transport from a process that runs on a copy of the same store. */
  readonly instance: string;
  readonly settings: Settings;
  readonly directory: Directory;
  readonly names: Names;
  /** Undefined without the option `tls`. */
  readonly certificates: Certificates | undefined;
  /** The outgoing links, by peer. `dial` connects at once, even during a backoff. */
  readonly links: ReadonlyMap<string, { dial(): void }>;
  /** One promise for each dialled socket that is still open. `close` waits for them. */
  readonly closings: Set<Promise<void>>;
  readonly deliver: (envelope: Envelope) => void;
  readonly emit: (event: TransportEvent) => void;
};
