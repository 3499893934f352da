// A transport on a connection that the application owns. It's a module of its own so that a worker
// thread can import it.

import { connect } from "@nats-io/transport-node";
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Transport } from "@quorate/contracts";
import { nats } from "@quorate/transport-nats";

/**
 * Opens a connection that gives up after one reconnect attempt, so it closes for good when its
 * broker stops.
 */
export async function impatientNats({ servers }: { readonly servers: string }): Promise<Transport> {
  const connection = await connect({ servers, maxReconnectAttempts: 1, reconnectTimeWait: 10 });
  return nats({ connection, codec: msgpackCodec() });
}
