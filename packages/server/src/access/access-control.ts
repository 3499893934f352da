// Identifies clients by token or certificate, and enforces their roles and limits. Both ports of a
// node share one `AccessControl`.

import { type Clock, QuorateError, systemClock } from "@quorate/contracts";
import type { Call, State } from "@quorate/state";
import { migratePath } from "@quorate/state/internal";
import { plainJson } from "../json/json-value.ts";
import { auditedText, type Stage } from "./audited-text.ts";
import { type Authorization, Permissions } from "./authorization.ts";
import { checkAccess, hashToken, invalidAccess, roles } from "./rules.ts";
import type { Access, AccessLimits, ExposedPort, Grant, Role } from "./rules.ts";

/** An administrative request that has ended. */
export type AuditRecord = {
  /** The name of the client's token or certificate, or `anonymous` with open access. */
  readonly client: string;
  readonly address: string | undefined;
  /** For example `DELETE /v1/cluster/members/n3`. */
  readonly action: string;
  /** The request's content. It ends with `…` after 1 MiB of a body, or 1 KiB if it is denied. */
  readonly input: string;
  /** `ok`, or the code of the error. */
  readonly result: string;
};

/** The options of `serve` that control access. */
export type AccessOptions = {
  /**
   * The clients that may use the node. Default: `"open"`. A port beyond loopback addresses requires
   * this option.
   */
  readonly access?: Access | undefined;
  /**
   * Called after each request that needs the role `admin`. A request that is sent on to the leader
   * is recorded only there. Must not throw.
   */
  readonly onAudit?: ((record: AuditRecord) => void) | undefined;
};

/** Records the result of an administrative request: `ok`, or the code of its error. */
export type Audit = (result: string, stage: Stage) => void;

/** The connection of a client. */
export type Remote = {
  readonly address?: string;
  /** Checks the client's certificate now. Absent if the port does not request certificates. */
  readonly certificate?: () => { readonly rejection: string } | { readonly name: string };
};

/** Why a client is rejected. `detail` has no final full stop. */
export type ClientRejection = {
  readonly code: string;
  readonly reason?: string | undefined;
  readonly detail: string;
};

/** A leaky bucket: the counts of requests and bytes decrease at the rates of their limits. */
type Usage = { requests: number; bytes: number; atMs: number; watches: number };
type Account = {
  readonly name: string;
  readonly role: Role;
  readonly limits: AccessLimits;
  readonly usage: Usage;
};
/** The token of a client and its hash, its connection, and the headers of an HTTP request. */
type Credentials = {
  readonly token: string | undefined;
  readonly hash: string | undefined;
  readonly remote: Remote;
  readonly headers: Headers | undefined;
};
type AccessParts = AccessOptions & {
  readonly ports?: readonly ExposedPort[];
  readonly state?: State;
  readonly clock?: Clock;
  readonly authorize?: Authorization | undefined;
  /** Receives the errors of `authorize`. */
  readonly onDefect?: (error: unknown) => void;
};

/** The rules of one node, and the usage of its clients. */
export class AccessControl {
  readonly isOpen: boolean;
  readonly clock: Clock;
  readonly onAudit: AccessOptions["onAudit"];
  readonly authorization: Authorization | undefined;
  readonly onDefect: (error: unknown) => void;
  /** The paths of the commands that need the role `admin`, such as `locks.revoke`. */
  readonly adminCommands: ReadonlySet<string>;
  readonly #ports: readonly ExposedPort[];
  readonly #anonymous: Account = { name: "anonymous", role: "admin", limits: {}, usage: noUsage() };
  #access: Access | undefined;
  /** The keys are hashes, so the duration of a lookup reveals nothing about a token. */
  #tokens: ReadonlyMap<string, Account> = new Map();
  #certificates: ReadonlyMap<string, Account> = new Map();

  /** Throws `QUORATE_OPTIONS_INVALID`. */
  constructor(parts: AccessParts = {}) {
    const { access, onAudit, ports = [], state = {}, clock = systemClock } = parts;
    this.authorization = parts.authorize;
    this.onDefect = parts.onDefect ?? (() => {});
    this.isOpen = typeof access !== "object";
    this.clock = clock;
    this.onAudit = onAudit;
    const declared = Object.entries(state).flatMap(([part, { adminCommands }]) =>
      adminCommands.map((name) => `${part}.${name}`),
    );
    this.adminCommands = new Set([migratePath, ...declared]);
    this.#ports = ports;
    this.replace(access);
  }

  get access(): Access | undefined {
    return this.#access;
  }

  /**
   * Replaces the rules, and keeps the usage of each client. Throws `QUORATE_OPTIONS_INVALID`, and
   * then changes nothing.
   */
  replace(access: Access | undefined): void {
    checkAccess(access, this.#ports);
    if (this.isOpen === (typeof access === "object")) {
      throw invalidAccess(
        "a running node cannot switch between open and restricted access",
        "restart the node",
      );
    }
    this.#access = access;
    if (typeof access !== "object") return;
    const { tokens = [], certificates = [] } = access;
    const accounts = [...this.#tokens.values(), ...this.#certificates.values()];
    const usages = new Map(accounts.map(({ name, usage }) => [name, usage]));
    const accountOf = ({ name, role, limits }: Grant): Account => {
      const usage = usages.get(name) ?? noUsage();
      usages.set(name, usage);
      return { name, role, limits: { ...access.limits, ...limits }, usage };
    };
    this.#tokens = new Map(tokens.map((token) => [token.hash, accountOf(token)]));
    this.#certificates = new Map(certificates.map((grant) => [grant.name, accountOf(grant)]));
  }

  /** Identifies a client by its token. Without a token, uses the certificate of its connection. */
  identify(
    token: string | undefined,
    remote: Remote = {},
    headers?: Headers,
  ): Caller | ClientRejection {
    const hash = token === undefined || this.isOpen ? undefined : hashToken(token);
    const credentials = { token, hash, remote, headers };
    const account = this.lookUp(credentials);
    return "code" in account ? account : new Caller(this, credentials, account);
  }

  /** Returns the account that the current rules give to these credentials. */
  lookUp({ hash, remote }: Credentials): Account | ClientRejection {
    if (this.isOpen) return this.#anonymous;
    if (hash !== undefined) {
      return this.#tokens.get(hash) ?? unauthenticated("the token is unknown, or was revoked");
    }
    const certificate = remote.certificate?.();
    if (certificate === undefined) return unauthenticated("the client sent no token");
    if ("rejection" in certificate) {
      return unauthenticated(`the client sent no token, and ${certificate.rejection}`);
    }
    const account = this.#certificates.get(certificate.name);
    return (
      account ?? unauthenticated(`access.certificates does not list the name "${certificate.name}"`)
    );
  }
}

/** An identified client, for one HTTP request or one connection to the client port. */
export class Caller {
  readonly control: AccessControl;
  /** Undefined without the option `authorize`. */
  readonly permissions: Permissions | undefined;
  readonly #credentials: Credentials;
  #account: Account;

  constructor(control: AccessControl, credentials: Credentials, account: Account) {
    this.control = control;
    this.#credentials = credentials;
    this.#account = account;
    const { authorization, clock, onDefect } = control;
    this.permissions =
      authorization === undefined
        ? undefined
        : new Permissions({ authorization, clock, onDefect, caller: () => this.#details() });
  }

  /** Keeps Vue from wrapping this object in a proxy, which cannot read private fields. */
  get [Symbol.toStringTag](): string {
    return "Caller";
  }

  /** The name of its token or certificate; `anonymous` with open access. */
  get name(): string {
    return this.#account.name;
  }

  get hasByteLimit(): boolean {
    return this.#account.limits.bytesPerSecond !== undefined;
  }

  /**
   * Applies the current rules. Returns a rejection if the token or certificate is no longer
   * accepted.
   */
  refresh(): ClientRejection | undefined {
    const account = this.control.lookUp(this.#credentials);
    if ("code" in account) return account;
    this.#account = account;
    return undefined;
  }

  /** Returns true if the client has this role or a stronger role. */
  hasRole(required: Role): boolean {
    return roles.indexOf(this.#account.role) >= roles.indexOf(required);
  }

  /** Throws `QUORATE_FORBIDDEN` unless the client has this role or a stronger role. */
  require(required: Role): void {
    if (this.hasRole(required)) return;
    const { name, role } = this.#account;
    const message = `${name} has the role ${role}, but this request needs the role ${required}`;
    throw new QuorateError({ code: "QUORATE_FORBIDDEN", message });
  }

  /**
   * Throws `QUORATE_FORBIDDEN`, and audits that, unless the client has the role `admin`. Returns
   * the function that audits the result of the request.
   */
  requireAdmin(request: Pick<AuditRecord, "action" | "input">): Audit {
    const audit: Audit = (result, stage) => this.audit({ ...request, result }, stage);
    if (this.#account.role !== "admin") audit("QUORATE_FORBIDDEN", "denied");
    this.require("admin");
    return audit;
  }

  /**
   * Requires the role `write`. If one of the commands is administrative, works like `requireAdmin`
   * instead.
   */
  requireCommands(calls: readonly Call[]): Audit | undefined {
    const found = calls.filter(({ path }) => this.control.adminCommands.has(path));
    if (found.length === 0) {
      this.require("write");
      return undefined;
    }
    const input = found.map((call) => JSON.stringify(plainJson(call.input))).join(", ");
    return this.requireAdmin({ action: found.map(({ path }) => path).join(", "), input });
  }

  /**
   * Throws if the client has a limit of requests, which a bundle of many calls would evade. The
   * error is not retryable, so the client then sends each call on its own.
   */
  checkBundle(): void {
    if ((this.#account.limits.requestsPerSecond ?? Infinity) === Infinity) return;
    const message = "a client with a limit of requests must send each call on its own";
    throw new QuorateError({ code: "QUORATE_RATE_LIMITED", message, retryable: false });
  }

  /** Counts a request. Throws `QUORATE_RATE_LIMITED`. */
  countRequest(): void {
    const { requestsPerSecond = Infinity, bytesPerSecond = Infinity } = this.#account.limits;
    if (requestsPerSecond === Infinity && bytesPerSecond === Infinity) return;
    const usage = this.#currentUsage();
    if (usage.requests + 1 > requestsPerSecond) {
      throw this.#limited(`${requestsPerSecond} requests per second`);
    }
    if (usage.bytes >= bytesPerSecond) throw this.#limited(`${bytesPerSecond} bytes per second`);
    usage.requests += 1;
  }

  countBytes(bytes: number): void {
    if (this.hasByteLimit) this.#currentUsage().bytes += bytes;
  }

  /**
   * Counts a watch, and returns the idempotent function that releases it. Throws
   * `QUORATE_RATE_LIMITED`.
   */
  countWatch(): () => void {
    const { usage, limits } = this.#account;
    if (usage.watches >= (limits.maxWatches ?? Infinity)) {
      throw this.#limited(`${limits.maxWatches} watches`);
    }
    usage.watches += 1;
    let isCounted = true;
    return () => {
      if (isCounted) usage.watches -= 1;
      isCounted = false;
    };
  }

  audit(
    { action, input, result }: Pick<AuditRecord, "action" | "input" | "result">,
    stage: Stage,
  ): void {
    // The leader records the request when it arrives there. After a write, it is not sent on.
    const needsLeader = result === "QUORATE_NOT_LEADER" || result === "QUORATE_NO_LEADER";
    if (needsLeader && stage !== "written") return;
    this.control.onAudit?.({
      client: this.#account.name,
      address: this.#credentials.remote.address,
      action: auditedText(action, stage),
      input: auditedText(input, stage),
      result,
    });
  }

  #details() {
    const { name, role } = this.#account;
    const { token, remote, headers = new Headers() } = this.#credentials;
    return { name, role, token, headers, address: remote.address };
  }

  #currentUsage(): Usage {
    const { usage, limits } = this.#account;
    const nowMs = this.control.clock.now();
    const drained = (count: number, perSecond: number | undefined): number =>
      perSecond === undefined ? 0 : Math.max(0, count - (perSecond * (nowMs - usage.atMs)) / 1000);
    usage.requests = drained(usage.requests, limits.requestsPerSecond);
    usage.bytes = drained(usage.bytes, limits.bytesPerSecond);
    usage.atMs = nowMs;
    return usage;
  }

  #limited(limit: string): QuorateError {
    const message = `${this.#account.name} has reached its limit of ${limit}`;
    return new QuorateError({ code: "QUORATE_RATE_LIMITED", message });
  }
}

function noUsage(): Usage {
  return { requests: 0, bytes: 0, atMs: 0, watches: 0 };
}

function unauthenticated(detail: string): ClientRejection {
  return { code: "QUORATE_UNAUTHENTICATED", detail };
}
