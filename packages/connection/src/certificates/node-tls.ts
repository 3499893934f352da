import type * as Tls from "node:tls";

/**
 * Returns `node:tls`. Don't import that module, because loading it makes Node.js parse all of its
 * root certificates, which is a waste for a node that doesn't use TLS.
 */
export function nodeTls(): typeof Tls {
  return process.getBuiltinModule("node:tls");
}
