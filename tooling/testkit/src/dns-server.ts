// A DNS server on a free UDP port of 127.0.0.1, with records that a test changes while it runs.

import { createSocket } from "node:dgram";
import { once } from "node:events";
import { isIP } from "node:net";
import { type Answer, decode, encode, type Question } from "dns-packet";

/** An IP address for an A or AAAA record, or the contents of an SRV record. */
export type DnsRecord = string | { readonly target: string; readonly port: number };

export type DnsServer = {
  /** `127.0.0.1:PORT`, for the option `dnsServers`. */
  readonly address: string;
  /** The records of each name. Other names do not exist. */
  readonly records: Map<string, readonly DnsRecord[]>;
  /** The names of all questions, in order of arrival. */
  readonly asked: readonly string[];
  /** Decides how the server treats a question. `type` is "A", "AAAA" or "SRV". */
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
