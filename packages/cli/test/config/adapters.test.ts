// A section of the configuration selects a row of the program's table, and its adapter checks it.

import { sqlite } from "@quorate/storage-sqlite";
import { expect, test, vi } from "vitest";
import type { Adapters } from "../../src/adapters.ts";
import { checkConfig } from "../../src/config/check.ts";
import { checkAdapters } from "../../src/service/compose.ts";
import { adapters } from "../support/adapters.ts";

const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
const nats = { type: "nats", servers: ["nats://n1:hunter2@localhost"] };
const tls = { ca: "ca.pem", cert: "c.pem", key: "k.pem" };

async function check(sections: object, rows: Partial<Adapters> = {}) {
  const file = { id: "n1", data: "d", members, ...sections };
  return checkAdapters(checkConfig(file, "test", { adapters: { ...adapters, ...rows } }));
}

test.each([
  [{ transport: { type: "nats" } }, /^transport "nats": `servers` must not be empty/],
  [{ transport: { ...nats, servers: ["http://n1:hunter2@h"] } }, /`servers\[0\]` must be a URL/],
  [
    { transport: { ...nats, servers: { url: "hunter2" } } },
    /`servers` must be a string or an array/,
  ],
  [{ transport: { ...nats, subjectPrefix: "raft.>" } }, /subjectPrefix must .*letters/],
  [{ transport: { ...nats, plain: true } }, /not "plain"/],
  [{ transport: { ...nats, password: "hunter2" } }, /not "password"/],
  [{ transport: { ...nats, tls: { cafile: "ca.pem" } } }, /not "cafile"/],
  [{ transport: { type: "nats://n1:hunter2@h" } }, /transport.type: unknown type/],
  [{ transport: { subjectPrefix: "raft" } }, /^transport "tcp": .* not "subjectPrefix"/],
  [{ transport: { insecure: "yes" } }, /insecure must be true or false/],
  [{ transport: { insecure: true, tls } }, /`insecure` can't be combined with `tls`/],
  [{ transport: { tls: { ...tls, key: undefined } } }, /tls.key must be/],
  [{ transport: { tls: { ...tls, ca: undefined } } }, /tls.ca must be/],
  [{ transport: { tls: { ...tls, cert: 1 } } }, /tls.cert must be/],
  [{ transport: { ...nats, tls: { ca: 1 } } }, /tls.ca must be/],
  [{ transport: { ...nats, subjectPrefix: 1 } }, /subjectPrefix must be/],
  [{ transport: { ...nats, credentialsFile: 1 } }, /credentialsFile must be/],
  [{ transport: { codec: "json" } }, /transport: unknown key "codec"/],
  [{ storage: { segmentBytes: 1 } }, /^storage "file": segmentBytes must be/],
  [{ storage: { onCoruption: "halt" } }, /not "onCoruption"/],
  [{ storage: { type: "sqlite", segmentBytes: 1 } }, /not "segmentBytes"/],
  [{ storage: { directory: "elsewhere" } }, /storage: unknown key "directory"/],
  [{ codec: { type: "toString" } }, /codec.type: unknown type "toString"/],
  [{ codec: { maxBytes: 65_536 } }, /`codec.maxBytes` is 65536, but the transport/],
  [
    { codec: { maxBytes: 65_536 }, transport: nats },
    /`codec.maxBytes` is 65536, but the transport/,
  ],
  [{ transport: { type: "nats", authenticator: "hunter2" } }, /authenticator must be a function/],
  [{ codec: { maxByte: 1 } }, /^codec "msgpack": .* not "maxByte"/],
])("%j is rejected, and no password is printed", async (sections, message) => {
  const error = await check(sections).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({
    code: "QUORATE_CONFIG_INVALID",
    message: expect.stringMatching(message),
  });
  expect(String(error)).not.toContain("hunter2");
});

test("a further row receives the directory, and the keys of its section", async () => {
  const mine = vi.fn<Adapters["storages"][string]>(({ directory }) => sqlite(directory));
  await check({ storage: { type: "mine", pool: { size: 3 } } }, { storages: { mine } });
  const options = { pool: { size: 3 } };
  expect(mine).toHaveBeenCalledWith({ directory: "d", options, onEvent: expect.any(Function) });
});

test("a row that returns only a log is rejected with its name", async () => {
  const storages = { mine: () => sqlite("d").storage as never };
  await expect(check({ storage: { type: "mine" } }, { storages })).rejects.toThrow(
    'storage "mine": result.storage must be a log storage',
  );
});

test("NATS beyond loopback needs TLS, or `insecure` and a warning", async () => {
  const transport = { type: "nats", servers: ["nats://10.0.0.9"], subjectPrefix: "prod.raft" };
  const warnings = [expect.stringContaining("`insecure` option is set")];
  await expect(check({ transport })).rejects.toThrow("refusing to use unencrypted NATS");
  const insecure = { ...transport, insecure: true };
  expect(await check({ transport: insecure })).toEqual({ isRemote: true, warnings });
  expect(await check({ transport: { ...transport, tls } })).toMatchObject({ warnings: [] });
});
