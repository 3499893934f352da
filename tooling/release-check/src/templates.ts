// The stage `templates`: every template of `npm create quorate` installs, builds, passes its suite,
// and can be published without a change.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { run, start } from "../../programs/src/processes.ts";
import { check, forAll } from "./checks.ts";
import { npmSettings, specifierOf } from "./install.ts";
import { assertPublint, download } from "./contents.ts";
import { freeAddress, type Rehearsal, writeFiles } from "./rehearsal.ts";
import { checkThirdParty } from "./third-party.ts";

export async function checkTemplates(rehearsal: Rehearsal): Promise<void> {
  const { checkout, projects, publisher, registry } = rehearsal;
  const templates = readdirSync(join(checkout, "packages/create-quorate/templates")).filter(
    (name) => name !== "common",
  );
  const prefix = `rehearsal-${randomUUID()}-`;
  // The templates are created one at a time, because they share npm's copy of the command.
  for (const template of templates) {
    const options = ["--template", template, "--name", prefix + template];
    const place = { cwd: projects, env: publisher };
    await run(["npm", "create", "--yes", "quorate", template, "--", ...options], place);
  }
  await forAll(templates, (template) =>
    check(
      `the template ${template} installs, builds, passes its suite and is published`,
      async () => {
        const cwd = join(projects, template);
        writeFiles(cwd, { ".npmrc": npmSettings(rehearsal) });
        const unscoped = template === "app" ? ["--no-save", specifierOf(rehearsal, "quorate")] : [];
        await run(["npm", "install", ...unscoped], { cwd });
        writeFiles(cwd, { ".npmrc": "" });
        // Publishing runs the build and the tests.
        const place = { cwd, env: publisher };
        const output = await run(["npm", "publish", `--registry=${registry}`], place);
        assert.match(output, /pass [1-9]\d*\n. fail 0/);
        const packed = await download(rehearsal, { name: prefix + template, version: "0.1.0" });
        await assertPublint(packed);
      },
    ),
  );
  await check("the application starts, and answers the call in its README", () =>
    tryApplication(join(projects, "app")),
  );
  await checkThirdParty(join(projects, "storage"));
}

async function tryApplication(cwd: string): Promise<void> {
  const http = new URL(`http://${await freeAddress()}`);
  await using instance = start(["npm", "start"], { cwd, env: { PORT: http.port } });
  await instance.printed("ready");
  const body = JSON.stringify({ seat: "12", guest: "Ada" });
  const response = await fetch(new URL("/bookings", http), { method: "POST", body });
  assert.deepEqual(await response.json(), { seat: "12" });
}
