// Creates NATS accounts and user credentials files like the ones that the `nsc` tool generates.

import { nkeys } from "@nats-io/transport-node";

type KeyPair = ReturnType<typeof nkeys.createUser>;

const unlimited = { subs: -1, data: -1, payload: -1 };

export class NatsAccounts {
  readonly #operator = nkeys.createOperator();
  readonly #account = nkeys.createAccount();

  /** The lines to add to the NATS server's config file. */
  get config(): string {
    const limits = { ...unlimited, conn: -1 };
    const account = jwtOf(this.#account, this.#operator, { type: "account", limits });
    return `
      operator: "${jwtOf(this.#operator, this.#operator, { type: "operator" })}"
      resolver: MEMORY
      resolver_preload: { ${this.#account.getPublicKey()}: "${account}" }`;
  }

  /** Creates a user and returns the contents of its credentials file. */
  credentials(permissions: object = {}): string {
    const user = nkeys.createUser();
    const jwt = jwtOf(user, this.#account, { type: "user", ...unlimited, ...permissions });
    const seed = Buffer.from(user.getSeed()).toString();
    return blockOf("NATS USER JWT", jwt) + blockOf("USER NKEY SEED", seed);
  }
}

function jwtOf(subject: KeyPair, issuer: KeyPair, claims: object): string {
  const header = { typ: "JWT", alg: "ed25519-nkey" };
  const nats = { ...claims, version: 2 };
  const body = { iat: 1, iss: issuer.getPublicKey(), sub: subject.getPublicKey(), nats };
  const parts = [header, body].map((part) => Buffer.from(JSON.stringify(part)));
  const signed = parts.map((part) => part.toString("base64url")).join(".");
  const signature = Buffer.from(issuer.sign(Buffer.from(signed)));
  return `${signed}.${signature.toString("base64url")}`;
}

function blockOf(label: string, content: string): string {
  return `-----BEGIN ${label}-----\n${content}\n------END ${label}------\n\n`;
}
