// The service on a real broker that requires TLS and a login, and its output if that broker fails.

import { writeFileSync } from "node:fs";
import { Authority } from "@quorate/testkit/certificates";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFinished, test } from "vitest";
import { NatsAccounts } from "../../src/service/nats-accounts.ts";
import { Site, until } from "../../src/service/site.ts";

const timeout = 240_000;
const ids = ["n1", "n2", "n3"];
/** Matches a seed or a JWT. */
const secrets = /SU[A-Z2-7]{56}|eyJ/;
const accounts = new NatsAccounts();
const authority = new Authority();

/** Starts the broker, and writes `~/cluster.json`. `changedFiles` replace correct files. */
async function prepare(changedFiles: Readonly<Record<string, string>> = {}) {
  const site = await Site.create();
  const { cert, key } = authority.issue({ name: "broker", dnsNames: ["localhost"] });
  const files = { cert, key, ca: authority.pem, creds: accounts.credentials(), ...changedFiles };
  for (const [name, text] of Object.entries(files)) writeFileSync(site.path(`~/${name}`), text);
  const tls = `tls { cert_file: "${site.path("~/cert")}", key_file: "${site.path("~/key")}" }`;
  const broker = await NatsServer.start({ config: tls + accounts.config });
  onTestFinished(() => broker.close());
  const httpOf = (id: string): string => site.addressOf(id).http.replace("https", "http");
  site.env["QUORATE_ENDPOINTS"] = ids.map(httpOf).join(",");
  site.configure("~/cluster.json", {
    data: site.path("~/{id}"),
    members: Object.fromEntries(ids.map((id) => [id, { http: httpOf(id) }])),
    codec: { type: "json" },
    transport: {
      type: "nats",
      servers: [`tls://localhost:${broker.port}`],
      credentialsFile: site.path("~/creds"),
      tls: { ca: site.path("~/ca") },
    },
  });
  const untilLogged = (text: string) => until(() => site.logs["n1"]?.includes(text) === true);
  return { site, broker, untilLogged };
}

test("three nodes count, name a lost broker, and continue after it", { timeout }, async () => {
  const { site, broker, untilLogged } = await prepare();
  await site.start(ids, "~/cluster.json");
  await site.quorate("members wait");
  expect(await site.quorate("counter add hits 5")).toMatch(/^5$/m);
  await broker.kill();
  await untilLogged("has no leader because it can't use the broker");
  await broker.restart();
  expect(await site.quorate("counter add hits 1")).toMatch(/^6$/m);
  expect(Object.values(site.logs).join("")).not.toMatch(secrets);
});

test.for([
  ["signed by an unknown CA", { ca: new Authority("Another").pem }],
  ["rejected the login", { creds: new NatsAccounts().credentials() }],
  ["allow this user to subscribe", { creds: accounts.credentials({ sub: { allow: ["x"] } }) }],
  ["allow this user to publish", { creds: accounts.credentials({ pub: { allow: ["x"] } }) }],
  ["doesn't contain a user JWT and seed", { creds: accounts.credentials().slice(0, -30) }],
  ["`tls.ca` file isn't in PEM format", { ca: "" }],
] as const)("the output says: %s", { timeout }, async ([cause, files]) => {
  const { site, untilLogged } = await prepare(files);
  await site.quorate("start --config ~/cluster.json --id n1", new RegExp(cause));
  await untilLogged(cause);
  expect(site.logs["n1"]).not.toMatch(secrets);
});
