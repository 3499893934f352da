// Replaces the certificate authority by hand, in the steps of the guide, while a client writes.

import { appendFileSync, copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type InitResult, initTls } from "@quorate/cli/tls/internal";
import { connect } from "@quorate/client";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { MemoryCluster, type SampleState } from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { type TcpTransport, tcpTransport } from "@quorate/transport-tcp";
import { expect, test } from "vitest";

const nodes = ["n1", "n2", "n3"];

/** Gives each node copies of its files, which the test can change. Returns the paths by node. */
function deploy({ ca, nodes: nodeFiles }: InitResult, directory: string) {
  const files = new Map<string, { ca: string; cert: string; key: string }>();
  for (const { id, cert, key } of nodeFiles) {
    const own = {
      ca: join(directory, `${id}-ca`),
      cert: join(directory, `${id}-cert`),
      key: join(directory, `${id}-key`),
    };
    copyFileSync(ca, own.ca);
    copyFileSync(cert, own.cert);
    copyFileSync(key, own.key);
    files.set(id, own);
  }
  return (id: string) => files.get(id) ?? { ca: "", cert: "", key: "" };
}

test("the authority is exchanged under load while nodes restart, and every acknowledged write is kept", async () => {
  const directory = temporaryDirectory();
  const init = (name: string) =>
    initTls({
      directory: join(directory, name),
      cluster: "test",
      nodes,
      validDays: 100,
      renew: false,
    });
  const old = await init("old");
  const next = await init("next");
  const filesOf = deploy(old, directory);
  const running = new Map<string, TcpTransport>();
  await using cluster = await MemoryCluster.start(3, {}, (id) => {
    const transport = tcpTransport({
      listen: { host: "127.0.0.1", port: 0 },
      peers: (peer) => running.get(peer)?.address,
      codec: msgpackCodec(),
      tls: { ...filesOf(id), reloadMs: 100 },
    });
    running.set(id, transport);
    return transport;
  });
  const endpoints = nodes.map((id) => `http://${id}.test`);
  await using client = connect<SampleState>({
    endpoints,
    fetch: (url, request) => cluster.fetch(url, request),
  });
  let written = 0;
  const stopping = new AbortController();
  const load = (async () => {
    for (; !stopping.signal.aborted; written += 1) {
      await client.call.counters.add({ name: "hits", by: 1 });
    }
  })();

  const certificateOf = (id: string) => running.get(id)?.certificate?.fingerprint;
  const restart = async (id: string): Promise<void> => {
    await cluster.stopNode(id);
    await cluster.startNode(id);
    // A majority needs this node as soon as the next one restarts.
    const target = written + 20;
    await eventually("writes go on", () => (written >= target ? true : undefined));
  };
  for (const id of nodes) appendFileSync(filesOf(id).ca, readFileSync(next.ca));
  for (const { id, cert, key } of next.nodes) {
    const before = certificateOf(id);
    copyFileSync(key, filesOf(id).key);
    copyFileSync(cert, filesOf(id).cert);
    await eventually("the new certificate is in use", () =>
      certificateOf(id) === before ? undefined : true,
    );
    await restart(id);
  }
  for (const id of nodes) copyFileSync(next.ca, filesOf(id).ca);
  await restart("n1");
  stopping.abort();
  await load;
  expect(await client.read.counters.get("hits")).toBe(written);
  expect(cluster.defects).toEqual([]);
});
