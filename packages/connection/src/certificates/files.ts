// Watches certificate files. Reloads them when they change, keeps the previous certificate while
// they are unusable, and warns before a certificate of the chain expires.

import { readFile } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { type Clock, codeOf, type Condition, messageOf, systemClock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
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
  /** The uses that the certificate must allow. Default: both, which nodes need for each other. */
  readonly uses?: readonly CertificateUse[];
  /** How often the files are read, in ms. Default 5000. */
  readonly reloadMs?: number;
  /**
   * `onCondition` is called this many days before a certificate of the chain expires. Default 14.
   */
  readonly expiryWarningDays?: number;
  /** Returns the ms since 1970, against which validity is checked. Default `Date.now`. */
  readonly wallClock?: () => number;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
};

/** The callbacks of `CertificateFiles`. All are synchronous. */
export type CertificateFilesEvents = {
  /**
   * May throw to reject a certificate, for example of another node. The previous certificate then
   * stays in use.
   */
  check?(credentials: Credentials): void;
  /** Called with the credentials that new connections must use. */
  onLoaded(credentials: Credentials, texts: CertificateSet): void;
  /**
   * Called once for each condition: a certificate expires soon or has expired, or changed files are
   * unusable.
   */
  onCondition(condition: Condition): void;
  /**
   * Called after each periodic read of the files, even if they are unchanged or unusable.
   *
   * @internal
   */
  onFilesRead?(): void;
};

/** Watches one set of files, from `start` until `close`. */
export class CertificateFiles {
  readonly #options: Required<CertificateFilesOptions>;
  readonly #events: CertificateFilesEvents;
  /** The names of the files in errors, such as `tls.cert (n1.pem)`. */
  readonly #sources: CertificateSet;
  #inUse: { readonly texts: CertificateSet; readonly credentials: Credentials } | undefined;
  #cancel: () => void = () => {};
  #isClosed = false;
  /** The last condition, so that each is reported once. */
  #reported: string | undefined;
  /**
   * The problem of the last read. It is reported only if it occurs twice, because the files may
   * just be being replaced.
   */
  #suspected: string | undefined;
  /** True from the report of unusable files until the next load. */
  #isUnusable = false;

  constructor(options: CertificateFilesOptions, events: CertificateFilesEvents) {
    checkArgument(
      schema.object({ files: schema.object({ cert: schema.string, key: schema.string }) }),
      "options",
      options,
    );
    checkArgument(schema.port("an object", "onLoaded", "onCondition"), "events", events);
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
    const own = { cert: `${name}.cert (${files.cert})`, key: `${name}.key (${files.key})` };
    this.#sources = files.ca === undefined ? own : { ca: `${name}.ca (${files.ca})`, ...own };
  }

  /**
   * Reads the files, resolves with their contents, and starts to watch them. Rejects with
   * `QUORATE_TLS_FAILED/unusable`, or with the error of `check`.
   */
  async start(): Promise<CertificateSet> {
    const texts = await this.#read();
    this.#use(texts);
    if (!this.#isClosed) this.#scheduleReload();
    return texts;
  }

  /** Stops reading the files. Idempotent. */
  close(): void {
    this.#isClosed = true;
    this.#cancel();
  }

  #scheduleReload(): void {
    const { clock, reloadMs } = this.#options;
    this.#cancel = clock.schedule(clock.now() + reloadMs, () => void this.#reload());
  }

  async #reload(): Promise<void> {
    try {
      const texts = await this.#read();
      if (this.#isClosed) return;
      const isOutdated = this.#inUse?.credentials.isOutdated(this.#options.wallClock()) === true;
      const hasChanged = !isDeepStrictEqual(texts, this.#inUse?.texts);
      // Only `onLoaded` ends the condition, even if the previous files were put back.
      if (isOutdated || hasChanged || this.#isUnusable) this.#use(texts);
      this.#suspected = undefined;
    } catch (error) {
      if (this.#isClosed) return;
      this.#suspect(messageOf(error));
    }
    this.#events.onFilesRead?.();
    this.#warnOfExpiry();
    this.#scheduleReload();
  }

  async #read(): Promise<CertificateSet> {
    const { ca, cert, key } = this.#options.files;
    // The files are read one after the other, so that the error always names the first unreadable
    // file.
    const caText = ca === undefined ? undefined : await read(ca, this.#sources.ca ?? ca);
    const certText = await read(cert, this.#sources.cert);
    const own = { cert: certText, key: await read(key, this.#sources.key) };
    return caText === undefined ? own : { ca: caText, ...own };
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
    this.#isUnusable = false;
    this.#events.onLoaded(credentials, texts);
    this.#warnOfExpiry();
  }

  #suspect(problem: string): void {
    if (this.#suspected === problem) {
      this.#isUnusable = true;
      this.#warn({
        code: "QUORATE_TLS_FAILED",
        reason: "unusable",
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
    if (leftMs <= 0) {
      this.#warn({ code: "QUORATE_CERTIFICATE_EXPIRED", detail: `${which} expired on ${date}` });
    } else {
      this.#warn({ code: "QUORATE_CERTIFICATE_EXPIRING", detail: `${which} expires on ${date}` });
    }
  }

  #warn(condition: Condition): void {
    if (this.#reported === condition.detail) return;
    this.#reported = condition.detail;
    this.#events.onCondition(condition);
  }
}

async function read(path: string, source: string): Promise<string> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    throw unusable(source, `it cannot be read: ${codeOf(error) ?? String(error)}`, error);
  }
}
