// Checks the transport in a configuration.

import { formatHostPort, isLoopback, parseHostPort } from "@quorate/server/internal";
import { type Given, natsOptions, tcpOptions } from "./options.ts";
import { type Problems, seeExample } from "./problems.ts";
import { checkSecret } from "./secret.ts";
import type { Config } from "./types.ts";

const brokerPattern =
  /^(?<scheme>nats|tls):\/\/(?:[^\s@/]+@)?(?<host>\[[0-9a-fA-F:.]+\]|[^\s:/@[\]]+)(?::\d{1,5})?$/;
const prefixPattern = /^[A-Za-z0-9_-]+(?:\.[A-Za-z0-9_-]+)*$/;
const risk = "any device in that network can read and change the data";
const protectionHint =
  'Set "secret" (openssl rand -base64 32), or "tls" in "transport" (quorate tls init makes ' +
  'certificates), or "insecure": true if any device in that network may read and change your data.';

export function checkTransport(
  raw: Given,
  members: Config["members"],
  problems: Problems,
): Config["transport"] {
  if (problems.has("transport.type")) return { type: "tcp", insecure: false, tls: undefined };
  const isNats = raw.transport?.type === "nats";
  const [other, otherOptions] = isNats ? ["tcp", tcpOptions] : ["nats", natsOptions];
  for (const key of Object.keys(raw.transport ?? {}).filter((name) => name in otherOptions)) {
    problems.add(
      `transport.${key}`,
      `belongs to the transport "${other}"`,
      "Remove it, or change the type.",
    );
  }
  return isNats ? checkNats(raw, problems) : checkTcp(raw, members, problems);
}

function checkTcp(raw: Given, members: Config["members"], problems: Problems): Config["transport"] {
  const { transport, listen } = raw;
  const { insecure = false, tls } = transport ?? {};
  const secrets = checkSecret(raw, problems);
  const peers = Object.entries(members).flatMap(([id, { peer }]) => {
    if (peer === undefined)
      problems.add(`members.${id}.peer`, "is missing, must be a string", seeExample);
    return peer === undefined ? [] : { id, ...peer };
  });
  if (insecure) problems.warnings.push(`plain TCP between the nodes: ${risk}`);
  if (insecure && tls !== undefined) {
    problems.add(
      "transport.insecure",
      "cannot be combined with transport.tls",
      "Remove one of them.",
    );
  }
  if (secrets !== undefined && (insecure || tls !== undefined)) {
    const other = insecure ? "transport.insecure" : "transport.tls";
    problems.add("secret", `cannot be combined with ${other}`, "Remove one of them.");
  } else if (raw.peers !== undefined && tls !== undefined) {
    const hint = 'A certificate names its node, but peers draws random ids. Set "secret" instead.';
    problems.add("transport.tls", "cannot be combined with peers", hint);
  }
  if (insecure || (tls ?? secrets) !== undefined) return { type: "tcp", insecure, tls, secrets };
  const names = [raw.peers ?? []].flat();
  const remote = names.find((name) => !isLoopback(parseHostPort(name, 1)?.host ?? name));
  if (remote !== undefined) {
    const hint = 'Set "secret" or QUORATE_SECRET. Create one with openssl rand -base64 32.';
    problems.add("secret", `is missing, and plain TCP would send all data to ${remote}`, hint);
  }
  const exposed = peers.find(({ host }) => !isLoopback(host));
  if (exposed !== undefined) {
    const message = `plain TCP would send unencrypted data to ${exposed.id} at ${formatHostPort(exposed)}`;
    problems.add("transport", message, protectionHint);
  }
  const own = listen?.peer === undefined ? undefined : parseHostPort(listen.peer, 0);
  if (own !== undefined && !isLoopback(own.host)) {
    const message = `plain TCP would accept unauthenticated connections at ${listen?.peer}`;
    problems.add("listen.peer", message, protectionHint);
  }
  return { type: "tcp", insecure, tls };
}

function checkNats(raw: Given, problems: Problems): Config["transport"] {
  const { transport } = raw;
  for (const key of ["peers", "secret", "secretFile"] as const) {
    if (raw[key] === undefined) continue;
    const hint = "NATS needs named members, and the accounts of the broker protect it.";
    problems.add(key, 'cannot be combined with the transport "nats"', hint);
  }
  const { servers = [], subjectPrefix = natsOptions.subjectPrefix.default } = transport ?? {};
  if (servers.length === 0) {
    problems.add(
      "transport.servers",
      "is empty",
      'Add at least one broker, such as ["nats://127.0.0.1:4222"].',
    );
  }
  let isExposed = false;
  for (const [position, server] of servers.entries()) {
    const { scheme, host = "" } = brokerPattern.exec(server)?.groups ?? {};
    isExposed ||= scheme === "nats" && !isLoopback(host.replaceAll(/[[\]]/g, ""));
    if (scheme !== undefined) continue;
    // Not repeated: there may be a password in it.
    const hint =
      "Write brokers as nats://HOST:PORT or tls://HOST:PORT, with USER:PASSWORD@ before the host if needed.";
    problems.add(`transport.servers[${position}]`, "is not the address of a NATS server", hint);
  }
  if (isExposed) problems.warnings.push(`NATS without tls:// beyond this machine: ${risk}`);
  if (!prefixPattern.test(subjectPrefix)) {
    const hint = "Use letters, digits, '_' and '-', with dots between.";
    problems.add(
      "transport.subjectPrefix",
      `"${subjectPrefix}" is not a valid subject prefix`,
      hint,
    );
  }
  return { type: "nats", servers, subjectPrefix };
}
