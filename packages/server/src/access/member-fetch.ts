// Sends the HTTP requests of one node to other nodes.

import { fetchWith, type FetchFunction } from "@quorate/client/protocol";
import type { CertificateSet } from "@quorate/connection/certificates";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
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
  checkArgument(
    shape.object({ tls: shape.optional(shape.anyObject), fetch: shape.optional(shape.callback) }),
    "node",
    node,
  );
  const { access, tls, fetch } = node;
  return fetchWith({
    token: memberToken(access),
    insecure: access !== "open" && access?.insecure,
    tls,
    fetch,
  });
}
