// The `templates` stage checks that every `npm create quorate` template installs, builds and passes
// its tests. Adapter templates must also be publishable as they are, and application templates must
// start and serve requests.
import assert from "node:assert/strict";
import { randomBytes, randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { run, start } from "@quorate/testkit/processes";
import { check, forAll } from "./checks.ts";
import { npmSettings, specifierOf } from "./install.ts";
import { assertPublint, download } from "./contents.ts";
import { freeAddress, type Rehearsal, writeFiles } from "./rehearsal.ts";

/** The application templates. Each is a seat-booking service that depends on `quorate`. */
const applications = ["app", "sqlite"];

export async function checkTemplates(rehearsal: Rehearsal): Promise<void> {
  const { checkout, projects, publisher, registry } = rehearsal;
  const templates = readdirSync(join(checkout, "packages/create-quorate/templates")).filter(
    (name) => name !== "common",
  );
  const prefix = `rehearsal-${randomUUID()}-`;
  // Create the projects one at a time, because they share npm's cached copy of `create-quorate`.
  for (const template of templates) {
    const options = ["--template", template, "--name", prefix + template];
    const place = { cwd: projects, env: publisher };
    await run(["npm", "create", "--yes", "quorate", template, "--", ...options], place);
  }
  await forAll(templates, (template) =>
    check(`the "${template}" template installs, builds and passes its tests`, async () => {
      const cwd = join(projects, template);
      writeFiles(cwd, { ".npmrc": npmSettings(rehearsal) });
      const unscoped = applications.includes(template)
        ? ["--no-save", specifierOf(rehearsal, "quorate")]
        : [];
      await run(["npm", "install", ...unscoped], { cwd });
      writeFiles(cwd, { ".npmrc": "" });
      if (applications.includes(template)) {
        assert.match(await run(["npm", "test"], { cwd }), /pass [1-9]\d*\n. fail 0/);
        return;
      }
      // `npm publish` also runs the build and the tests.
      const place = { cwd, env: publisher };
      const output = await run(["npm", "publish", `--registry=${registry}`], place);
      assert.match(output, /pass [1-9]\d*\n. fail 0/);
      const packed = await download(rehearsal, { name: prefix + template, version: "0.1.0" });
      await assertPublint(packed);
    }),
  );
  for (const template of applications) {
    await check(`the "${template}" template starts and responds to the request in its README`, () =>
      tryApplication(join(projects, template)),
    );
  }
  await check(
    'three instances of the "sqlite" template start together and don\'t double-book a seat',
    () => tryCluster(join(projects, "sqlite")),
  );
}

async function tryApplication(cwd: string): Promise<void> {
  const http = new URL(`http://${await freeAddress()}`);
  const place = { cwd, env: { PORT: http.port, QUORATE_ADMIN: await freeAddress() } };
  await using instance = start(["npm", "start"], place);
  await instance.printed("ready");
  const response = await book(http);
  assert.deepEqual(await response.json(), { seat: "12" });
  const quorate = (...words: string[]) => run(["npx", "--no", "--", "quorate", ...words], place);
  assert.match(await quorate("status"), /LEADER.*0\.1\.0/);
  await quorate("backup", "backups");
  const [backup = ""] = readdirSync(join(cwd, "backups"));
  await quorate("restore", join("backups", backup), "--data", "data-restored");
}

async function tryCluster(cwd: string): Promise<void> {
  const peers = [await freeAddress(), await freeAddress(), await freeAddress()];
  const shared = {
    QUORATE_PEERS: peers.join(),
    QUORATE_SECRET: randomBytes(32).toString("base64"),
  };
  await using instances = new AsyncDisposableStack();
  const launch = async (QUORATE_LISTEN: string): Promise<URL> => {
    const http = new URL(`http://${await freeAddress()}`);
    const env = {
      ...shared,
      QUORATE_ADMIN: "0",
      QUORATE_LISTEN,
      PORT: http.port,
      QUORATE_DATA: `data-${http.port}`,
    };
    await instances.use(start(["npm", "start"], { cwd, env })).printed("ready at");
    return http;
  };
  const urls = await Promise.all(peers.map((peer) => launch(peer)));
  const responses = await Promise.all(urls.map((url) => book(url)));
  const statuses = responses.map(({ status }) => status).toSorted((a, b) => a - b);
  assert.deepEqual(statuses, [201, 409, 409]);
}

function book(http: URL): Promise<Response> {
  const body = JSON.stringify({ seat: "12", guest: "Ada" });
  const headers = { "content-type": "application/json" };
  return fetch(new URL("/bookings", http), { method: "POST", headers, body });
}
