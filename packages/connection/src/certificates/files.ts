// Watches the files of a certificate. Loads them when they change, keeps the previous certificate while they are unusable,
// and warns before a certificate of the chain expires.

import { readFile } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { type Clock, codeOf, messageOf, systemClock } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { unusable } from "../pem.ts";
import {
  type CertificateSet,
  type CertificateUse,
  type Credentials,
  createCredentials,
} from "./credentials.ts";

const dayMs = 24 * 60 * 60 * 1000;
const bothUses: readonly CertificateUse[] = ["serverAuth", "clientAuth"];

export type CertificateFilesOptions = {
  readonly files: CertificateSet;
  /** The option that names the files, for messages. Default `tls`. */
  readonly name?: string;
  /** The uses that the certificate must allow. Default: both, as connections between servers need. */
  readonly uses?: readonly CertificateUse[];
  /** How often the files are read, in ms. Default 5000. */
  readonly reloadMs?: number;
  /** Days before the first certificate of the chain expires at which `onWarning` is called. Default 14. */
  readonly expiryWarningDays?: number;
  /** Milliseconds since 1970, which validity is compared with. Default `Date.now`. */
  readonly wallClock?: () => number;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
};

/** A code and a sentence without a full stop. */
export type CertificateWarning = { readonly code: string; readonly detail: string };

/** The callbacks of `CertificateFiles`. All return at once. */
export type CertificateFilesEvents = {
  /** Throws if a certificate does not belong to this server; then the former one stays in use. */
  check?(credentials: Credentials): void;
  /** New connections are to use these. */
  onLoaded(credentials: Credentials, texts: CertificateSet): void;
  /** A certificate expires soon or has expired, or changed files cannot be used; each is reported once. */
  onWarning(warning: CertificateWarning): void;
  /** The files were read, whether they have changed or not. */
  onFilesRead?(): void;
};

/** One set of files, from `start` to `close`. */
export class CertificateFiles {
  readonly #options: Required<CertificateFilesOptions>;
  readonly #events: CertificateFilesEvents;
  /** Each file with its option, as errors name it. */
  readonly #sources: CertificateSet;
  #inUse: { readonly texts: CertificateSet; readonly credentials: Credentials } | undefined;
  #cancel: () => void = () => {};
  #isClosed = false;
  /** The last warning, so that each is reported once. */
  #reported: string | undefined;
  /** A problem seen once may be files that are being replaced at this moment. */
  #suspected: string | undefined;

  constructor(options: CertificateFilesOptions, events: CertificateFilesEvents) {
    checkArgument(
      shape.object({ files: shape.object({ cert: shape.string, key: shape.string }) }),
      "options",
      options,
    );
    checkArgument(shape.port("an object", "onLoaded", "onWarning"), "events", events);
    const {
      files,
      name = "tls",
      uses = bothUses,
      reloadMs = 5000,
      expiryWarningDays = 14,
    } = options;
    const { wallClock = Date.now, clock = systemClock } = options;
    this.#options = { files, name, uses, reloadMs, expiryWarningDays, wallClock, clock };
    this.#events = events;
    this.#sources = {
      ...(files.ca !== undefined && { ca: `${name}.ca (${files.ca})` }),
      cert: `${name}.cert (${files.cert})`,
      key: `${name}.key (${files.key})`,
    };
  }

  /** Reads the files and resolves with their texts. Rejects with `QUORATE_TLS_UNUSABLE`, or with what `check` throws. */
  async start(): Promise<CertificateSet> {
    const texts = await this.#read();
    this.#use(texts);
    if (!this.#isClosed) this.#lookAgainLater();
    return texts;
  }

  /** Stops reading the files. Idempotent. */
  close(): void {
    this.#isClosed = true;
    this.#cancel();
  }

  #lookAgainLater(): void {
    const { clock, reloadMs } = this.#options;
    this.#cancel = clock.schedule(clock.now() + reloadMs, () => void this.#lookAgain());
  }

  async #lookAgain(): Promise<void> {
    try {
      const texts = await this.#read();
      if (this.#isClosed) return;
      const isOutdated = this.#inUse?.credentials.isOutdated(this.#options.wallClock()) === true;
      if (isOutdated || !isDeepStrictEqual(texts, this.#inUse?.texts)) this.#use(texts);
      this.#suspected = undefined;
    } catch (error) {
      if (this.#isClosed) return;
      this.#suspect(messageOf(error));
    }
    this.#events.onFilesRead?.();
    this.#warnOfExpiry();
    this.#lookAgainLater();
  }

  async #read(): Promise<CertificateSet> {
    const { ca, cert, key } = this.#options.files;
    // One after the other, so that the error always names the first one that cannot be read.
    const caText = ca === undefined ? undefined : await read(ca, this.#sources.ca ?? ca);
    const certText = await read(cert, this.#sources.cert);
    return {
      ...(caText !== undefined && { ca: caText }),
      cert: certText,
      key: await read(key, this.#sources.key),
    };
  }

  #use(texts: CertificateSet): void {
    const credentials = createCredentials(texts, {
      sources: this.#sources,
      uses: this.#options.uses,
      nowMs: this.#options.wallClock(),
    });
    this.#events.check?.(credentials);
    this.#inUse = { texts, credentials };
    this.#reported = undefined;
    this.#events.onLoaded(credentials, texts);
    this.#warnOfExpiry();
  }

  #suspect(problem: string): void {
    if (this.#suspected === problem) {
      this.#warn({
        code: "QUORATE_TLS_UNUSABLE",
        detail: `${problem} The files read before stay in use.`,
      });
    }
    this.#suspected = problem;
  }

  #warnOfExpiry(): void {
    if (this.#suspected !== undefined || this.#inUse === undefined) return;
    const { wallClock, expiryWarningDays } = this.#options;
    const { subject, validUntilMs } = this.#inUse.credentials.firstToExpire;
    const leftMs = validUntilMs - wallClock();
    if (!(leftMs <= expiryWarningDays * dayMs)) return;
    const which = `the certificate ${subject}, in the chain of ${this.#sources.cert},`;
    const date = new Date(validUntilMs).toISOString();
    if (leftMs <= 0)
      this.#warn({ code: "QUORATE_CERTIFICATE_EXPIRED", detail: `${which} expired on ${date}` });
    else
      this.#warn({ code: "QUORATE_CERTIFICATE_EXPIRING", detail: `${which} expires on ${date}` });
  }

  #warn(warning: CertificateWarning): void {
    if (this.#reported === warning.detail) return;
    this.#reported = warning.detail;
    this.#events.onWarning(warning);
  }
}

async function read(path: string, source: string): Promise<string> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    throw unusable(source, `it cannot be read: ${codeOf(error) ?? String(error)}`, error);
  }
}
