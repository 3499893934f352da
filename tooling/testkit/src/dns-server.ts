// A test DNS server that listens on a free loopback UDP port. Its records can be changed while it's
// running.

import { createSocket } from "node:dgram";
import { once } from "node:events";
import { isIP } from "node:net";
import { type Answer, decode, encode, type Question } from "dns-packet";

/** Either an IP address (for an A or AAAA record) or the target and port of an SRV record. */
export type DnsRecord = string | { readonly target: string; readonly port: number };

export type DnsServer = {
  /** The server's address as `127.0.0.1:PORT`, ready to pass in the `dnsServers` option. */
  readonly address: string;
  /** The records for each name. Queries for any other name get NXDOMAIN. */
  readonly records: Map<string, readonly DnsRecord[]>;
  /** Every name that has been queried, in order. */
  readonly asked: readonly string[];
  /** Decides whether to answer, fail or ignore a query. `type` is "A", "AAAA" or "SRV". */
  treat: (type: string, name: string) => "answer" | "fail" | "ignore";
  [Symbol.asyncDispose](): Promise<void>;
};

const responseCodes = { ok: 0, serverFailure: 2, noSuchName: 3 };

export async function startDnsServer(): Promise<DnsServer> {
  const socket = createSocket("udp4");
  await once(socket.bind(0, "127.0.0.1"), "listening");
  const asked: string[] = [];
  const server: DnsServer = {
    address: `127.0.0.1:${socket.address().port}`,
    records: new Map(),
    asked,
    treat: () => "answer",
    [Symbol.asyncDispose]: () => socket[Symbol.asyncDispose](),
  };
  socket.on("message", (bytes, sender) => {
    const { id, questions = [] } = decode(bytes);
    const [question] = questions;
    if (question === undefined) return;
    asked.push(question.name);
    const treatment = server.treat(question.type, question.name);
    if (treatment === "ignore") return;
    const content =
      treatment === "fail" ? { flags: responseCodes.serverFailure } : answer(question, server);
    const response = encode({ type: "response", id, questions, ...content });
    socket.send(response, sender.port, sender.address);
  });
  return server;
}

function answer(
  { name, type }: Question,
  server: DnsServer,
): { flags: number; answers?: Answer[] } {
  const records = server.records.get(name.toLowerCase());
  if (records === undefined) return { flags: responseCodes.noSuchName };
  const all = records.map((data): Answer => {
    if (typeof data !== "string") return { name, ttl: 30, type: "SRV", data };
    return { name, ttl: 30, type: isIP(data) === 4 ? "A" : "AAAA", data };
  });
  return { flags: responseCodes.ok, answers: all.filter((each) => each.type === type) };
}
