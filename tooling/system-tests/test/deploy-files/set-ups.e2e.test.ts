// The checks of deploy/ that need no containers. The tests run the set-up commands of the guides on
// a copy, and then validate the configurations and the units of systemd.

import { X509Certificate } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import { execute, provideProgram } from "@quorate/testkit/debian-package";
import { afterAll, beforeAll, expect, test } from "vitest";

const home = process.cwd();
const copy = mkdtempSync(join(tmpdir(), "quorate-deploy-"));
const read = (file: string): string => readFileSync(join(copy, file), "utf8");

/**
 * Runs a command line in a folder of the copy, and rejects if it fails. `quorate` runs in this
 * process.
 */
async function shell(folder: string, line: string): Promise<string> {
  process.chdir(join(copy, folder));
  try {
    if (!/^quorate(-counter)? /.test(line)) return (await execute("sh", ["-c", line])).stdout;
    const { exitCode, stdout, stderr } = await runProgram(
      program,
      line.replaceAll("'", "").split(" ").slice(1),
    );
    if (exitCode !== 0) throw new Error(`${line}: ${stderr}`);
    return stderr + stdout;
  } finally {
    process.chdir(home);
  }
}

beforeAll(async () => {
  cpSync(new URL("../../../../deploy", import.meta.url), copy, { recursive: true });
  const guides = ["compose", "systemd", "kubernetes"].map((name) =>
    readFileSync(new URL(`../../../../docs/deploy/${name}.md`, import.meta.url), "utf8"),
  );
  for (const [, folder = "", lines = ""] of guides
    .join("")
    .matchAll(/```sh\ncd (\w+)\n([^`]+)\n```/g)) {
    for (const line of lines.replaceAll(/\\\n */g, "").split("\n")) await shell(folder, line);
  }
});
afterAll(() => rmSync(copy, { recursive: true, force: true }));

test.each([
  ...["n1", "n2", "n3"].map((id) => ({ folder: "systemd", flags: `--id ${id}`, node: id })),
  // The manifests set these as variables.
  { folder: "compose/config", flags: "--data d --advertise-http https://n1:8101" },
  { folder: "kubernetes", flags: "--advertise-http https://quorate-0.members.quorate.svc:8101" },
])("the configuration in $folder is valid with $flags, without a warning", async (given) => {
  const { folder, flags, node } = { node: "any node", ...given };
  const output = await shell(folder, `quorate-counter config check cluster.json ${flags}`);
  const bootstrap =
    "`bootstrapUntil` (2000-01-01T00:00Z) has passed: empty nodes won't bootstrap a cluster.\n";
  expect(output).toBe(`The configuration is valid for ${node}.\n${bootstrap}`);
});

test("the certificate for Kubernetes has the names of the Service and of every pod", () => {
  const certificate = new X509Certificate(read("kubernetes/tls/server.pem"));
  const longNames = ["quorate.quorate.svc", "quorate-7.members.quorate.svc"];
  const fullNames = longNames.map((name) => `${name}.cluster.local`);
  const names = ["quorate", "quorate.quorate", ...longNames, ...fullNames];
  expect(names.filter((name) => certificate.checkHost(name) === undefined)).toEqual([]);
});

test("the version of each package in the image follows from the version of the service", () => {
  const packages = read("Dockerfile").match(/"@quorate\/.+/g);
  expect(packages?.filter((name) => !name.includes("VERSION}"))).toEqual([]);
});

test("systemd restarts a node that a signal has ended with exit code 0", () => {
  expect(read("systemd/quorate@.service")).toMatch(/^Restart=always$/m);
});

test.runIf(process.platform === "linux")(
  "systemd accepts the units without a warning, and rates their exposure below 2 of 10",
  async () => {
    const wanted = {
      program: "systemd-analyze",
      path: "usr/bin/systemd-analyze",
      packages: ["systemd"],
    };
    const { path, libraries } = await provideProgram(wanted);
    // Use a stub instead of the units of this machine, which may have none.
    mkdirSync(join(copy, "units"));
    writeFileSync(join(copy, "units/sysinit.target"), "[Unit]\n");
    const analyze =
      `LD_LIBRARY_PATH='${libraries}' ` +
      `SYSTEMD_UNIT_PATH='${copy}/systemd:${copy}/units' '${path}'`;
    expect(await shell("systemd", `${analyze} verify ./*.service ./*.timer 2>&1`)).toBe("");
    expect(
      await shell("systemd", `${analyze} security --offline=true --threshold=20 ./*.service`),
    ).toContain("OK");
  },
);
