// Sends the HTTP requests of one node to other nodes.

import { fetchWith, type FetchFunction } from "@quorate/client/protocol";
import type { CertificateSet } from "@quorate/connection/certificates";
import { memberToken } from "./access-control.ts";
import type { Access } from "./rules.ts";

/**
 * Returns a `fetch` that other nodes accept for `GET /v1/status` and `GET /v1/cluster/members`. `access` and `tls` are the options of
 * this node's HTTP port. The other nodes need certificates of an authority in `tls.ca`; default: the platform's authorities.
 */
export function memberFetch(node: {
  readonly access: Access | undefined;
  readonly tls: CertificateSet | undefined;
  readonly fetch?: FetchFunction | undefined;
}): FetchFunction {
  const { access, tls, fetch } = node;
  return fetchWith({
    token: memberToken(access),
    insecure: access !== "open" && access?.insecure,
    tls,
    fetch,
  });
}
