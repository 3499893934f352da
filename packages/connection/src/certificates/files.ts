// Watches certificate files and reloads them when they change. If the new files are unusable, the
// previous certificate stays in use. It also warns when any certificate in the chain is about to
// expire.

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
  /**
   * The name of the option that the paths came from, for use in error messages. Defaults to `tls`.
   */
  readonly name?: string;
  /**
   * The extended key usages that the certificate must allow. Defaults to both, since nodes act as
   * both client and server.
   */
  readonly uses?: readonly CertificateUse[];
  /** How often to reload the files, in milliseconds. Defaults to 5000. */
  readonly reloadMs?: number;
  /**
   * How many days before a certificate in the chain expires to call `onCondition`. Defaults to 14.
   */
  readonly expiryWarningDays?: number;
  /**
   * Returns the current Unix time in milliseconds, for checking certificate validity. Defaults to
   * `Date.now`.
   */
  readonly wallClock?: () => number;
  /** The clock used to schedule reloads. Defaults to the system's monotonic clock. */
  readonly clock?: Clock;
};

/** Callbacks for `CertificateFiles`, all of which are synchronous. */
export type CertificateFilesEvents = {
  /**
   * Validates a newly loaded certificate. Throw to reject it (for example, if it belongs to another
   * node) and keep using the previous one.
   */
  check?(credentials: Credentials): void;
  /** Called after each successful load, with the credentials to use for new connections. */
  onLoaded(credentials: Credentials, texts: CertificateSet): void;
  /**
   * Called when a certificate is about to expire or has expired, or when the files have changed and
   * can no longer be used. Each problem is only reported once.
   */
  onCondition(condition: Condition): void;
  /**
   * Called after every periodic reload, even if the files are unchanged or unusable.
   *
   * @internal
   */
  onFilesRead?(): void;
};

/** Watches a set of certificate files from when `start` is called until `close`. */
export class CertificateFiles {
  readonly #options: Required<CertificateFilesOptions>;
  readonly #events: CertificateFilesEvents;
  /**
   * How each file is described in error messages, such as `tls.cert (n1.pem)`. Only use these after
   * reading the files, because until then a path might really be a private key.
   */
  readonly #sources: CertificateSet;
  #inUse: { readonly texts: CertificateSet; readonly credentials: Credentials } | undefined;
  #cancel: () => void = () => {};
  #isClosed = false;
  /** The most recently reported condition, used to avoid reporting it repeatedly. */
  #reported: string | undefined;
  /**
   * The error from the last reload. We only report an error after seeing it twice in a row, because
   * we may have read the files while they were being replaced.
   */
  #suspected: string | undefined;
  /** Set when the files are reported as unusable, and cleared by the next successful load. */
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
   * Loads the files, starts watching them, and resolves with their contents. Rejects with
   * `QUORATE_TLS_FAILED/unusable` or with any error thrown by `check`.
   */
  async start(): Promise<CertificateSet> {
    const texts = await this.#read();
    this.#use(texts);
    if (!this.#isClosed) this.#scheduleReload();
    return texts;
  }

  /** Stops watching the files. It's safe to call this more than once. */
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
      // After reporting the files as unusable, reload them even if the previous contents have
      // simply been restored, because only `onLoaded` clears the condition.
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
    const { name, files } = this.#options;
    const { ca, cert, key } = files;
    // Read the files sequentially so that, if several are unreadable, the error always refers to
    // the same one.
    const caText = ca === undefined ? undefined : await read(ca, describe(`${name}.ca`, ca));
    const certText = await read(cert, describe(`${name}.cert`, cert));
    const own = { cert: certText, key: await read(key, describe(`${name}.key`, key)) };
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
        detail: `${problem} The previously loaded files are still in use.`,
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
    const which = `certificate ${subject} in the chain for ${this.#sources.cert}`;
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

/** Only includes the path if it looks like a PEM file's, because it could be a misplaced key. */
function describe(option: string, path: string): string {
  return /^.{1,1024}\.(?:pem|crt|cer|key)$/.test(path) ? `${option} (${path})` : option;
}

async function read(path: string, source: string): Promise<string> {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(await readFile(path));
  } catch (error) {
    if (codeOf(error) === "ERR_ENCODING_INVALID_ENCODED_DATA") {
      throw unusable(source, "the file isn't UTF-8 text", error);
    }
    if (path.includes("-----BEGIN")) {
      throw unusable(source, "it must be the path of a file, not the PEM text itself");
    }
    // Don't attach the system error as the cause, because it quotes the path.
    throw unusable(source, `the file can't be read (${codeOf(error)})`);
  }
}
