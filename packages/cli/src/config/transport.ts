// Checks `transport`. A rule of `start` keeps plain TCP on this machine, unless `insecure` is set.

import { isLoopback } from "@quorate/contracts/adapter-kit";
import { type Problems, seeExample } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { checkSecret } from "./secret.ts";
import type { Config } from "./types.ts";

const brokerPattern =
  /^(?:nats|tls):\/\/(?:[^\s@/]+@)?(?<host>\[[0-9a-fA-F:.]+\]|[^\s:/@[\]]+)(?::\d{1,5})?$/;
const risk = "any device in that network can read and change the data";

export function checkTransport(
  settings: Settings,
  members: Config["members"],
  problems: Problems,
): Config["transport"] {
  if (problems.has("transport.type")) {
    // The rules of a transport that the operator did not choose would only add confusing errors.
    return { type: "tcp", insecure: false, tls: undefined };
  }
  switch (settings.transport.type) {
    case "tcp":
      return checkTcp(settings, members, problems);
    case "nats":
      return checkNats(settings.transport, problems);
  }
}

function checkTcp(
  settings: Settings,
  members: Config["members"],
  problems: Problems,
): Config["transport"] {
  const { insecure = false, tls } = settings.transport;
  const secrets = checkSecret(settings, problems);
  for (const [id, { peer }] of Object.entries(members)) {
    if (peer === undefined) {
      const message = "is missing, must be a string";
      problems.add({ path: `members.${id}.peer`, message, hint: seeExample });
    }
  }

  // At most one of `insecure`, `tls` and `secret` may be set.
  const hint = "Remove one of them.";
  if (insecure && tls !== undefined) {
    const message = "cannot be combined with transport.tls";
    problems.add({ path: "transport.insecure", message, hint });
  }
  if (secrets !== undefined && (insecure || tls !== undefined)) {
    const otherKey = insecure ? "transport.insecure" : "transport.tls";
    problems.add({ path: "secret", message: `cannot be combined with ${otherKey}`, hint });
  } else if (settings.peers !== undefined && tls !== undefined) {
    problems.add({
      path: "transport.tls",
      message: "cannot be combined with peers",
      hint: 'A certificate names its node, but with peers ids are random. Set "secret" instead.',
    });
  }

  if (insecure) problems.warn(`plain TCP between the nodes: ${risk}`);
  return { type: "tcp", insecure, tls, secrets };
}

function checkNats(transport: Settings["transport"], problems: Problems): Config["transport"] {
  const { servers = [], subjectPrefix } = transport;
  if (servers.length === 0) {
    const hint = 'Add at least one broker, such as ["nats://127.0.0.1:4222"].';
    problems.add({ path: "transport.servers", message: "is empty", hint });
  }
  for (const [position, server] of servers.entries()) {
    if (brokerPattern.test(server)) continue;
    // The message omits the address, which may contain a password.
    problems.add({
      path: `transport.servers[${position}]`,
      message: "is not the address of a NATS server",
      hint:
        "Write brokers as nats://HOST:PORT or tls://HOST:PORT, " +
        "with USER:PASSWORD@ before the host if needed.",
    });
  }
  if (subjectPrefix === undefined && servers.some(isRemoteBroker)) {
    problems.add({
      path: "transport.subjectPrefix",
      message: "is missing, and other applications can use the broker",
      hint: 'Name the application and its environment, such as "counters.staging".',
    });
  }
  if (servers.some((server) => server.startsWith("nats:") && isRemoteBroker(server))) {
    problems.warn(`NATS without tls:// beyond this machine: ${risk}`);
  }
  return { type: "nats", servers, subjectPrefix };
}

function isRemoteBroker(server: string): boolean {
  const host = brokerPattern.exec(server)?.groups?.["host"];
  return host !== undefined && !isLoopback(host);
}
