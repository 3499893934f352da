// Checks the files in deploy/. The tests run the set-up commands of the guides on a copy, and then
// validate each file with the tool for its format.

import { spawn } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import {
  cacheFolder,
  execute,
  findInstalled,
  provideProgram,
} from "@quorate/testkit/debian-package";
import { validate } from "dockerfile-utils";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

const home = process.cwd();
const copy = mkdtempSync(join(tmpdir(), "quorate-deploy-"));
const read = (file: string): string => readFileSync(join(copy, file), "utf8");
const tools = cacheFolder("deploy-tools");
const tool = async (name: string, line: string) =>
  (await execute(join(tools, "bin", name), line.split(" "))).stdout;
const installers = process.env["CI"] === "true" ? [await findInstalled("micromamba")] : [];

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
  // The template of `npm create quorate` has such files too. They are checked here, so that the
  // large tools are installed only once.
  const template = new URL("../../../../packages/create-quorate/templates/app", import.meta.url);
  cpSync(template, join(copy, "app"), { recursive: true });
  await shell(
    "app",
    /```sh\n(echo "QUORATE_SECRET[^`]+)```/.exec(read("app/README.md"))?.[1] ?? "false",
  );
  const guides = ["compose", "systemd", "kubernetes"].map((name) =>
    readFileSync(new URL(`../../../../docs/deploy/${name}.md`, import.meta.url), "utf8"),
  );
  for (const [, folder = "", lines = ""] of guides
    .join("")
    .matchAll(/```sh\ncd (\w+)\n([^`]+)\n```/g)) {
    for (const line of lines.split("\n")) await shell(folder, line);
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
    "bootstrapUntil 2000-01-01T00:00Z has passed: empty nodes bootstrap no cluster.\n";
  expect(output).toBe(`The configuration is valid for ${node}.\n${bootstrap}`);
});

test("the certificate for Kubernetes has the name of every pod", () => {
  const certificate = new X509Certificate(read("kubernetes/tls/server.pem"));
  expect(certificate.checkHost("quorate-7.members.quorate.svc")).toBeDefined();
});

test.each(["Dockerfile", "app/Dockerfile"])("the linter accepts %s", (file) => {
  expect(validate(read(file))).toEqual([]);
});

test("the image names a version for each package that it installs", () => {
  const packages = read("Dockerfile").match(/@quorate\/\S+/g);
  expect(packages?.filter((name) => !name.includes("VERSION}"))).toEqual([]);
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

// These tests run only in CI: their tools are 100 MB to download, and Debian's versions are too
// old.
describe.each(installers.filter((path) => path !== undefined))(
  "with the tools that %s installs",
  (micromamba) => {
    beforeAll(async () => {
      const packages = [
        "docker-compose",
        "etcd",
        "kubernetes-client=1.34",
        "kubernetes-server=1.34",
      ];
      if (existsSync(join(tools, "bin/kube-apiserver"))) return;
      await execute(micromamba, [
        "create",
        "--yes",
        "--quiet",
        "--prefix",
        tools,
        "-c",
        "conda-forge",
        ...packages,
      ]);
    });

    test("Compose accepts its file, and every file that it mounts exists", async () => {
      const model = await tool(
        "docker-compose",
        `-f ${copy}/compose/compose.yaml --profile tools config`,
      );
      const mounted = [...model.matchAll(/(?:source|file): (\/.*)/g)].map(([, file = ""]) => file);
      expect(mounted).toContain(join(copy, "compose/backup.token"));
      expect(mounted.filter((file) => !existsSync(file))).toEqual([]);
    });

    test("Compose accepts the application's file, with the variables of its README", async () => {
      const model = await tool("docker-compose", `-f ${copy}/app/compose.yaml config`);
      expect(model.match(/^ {6}QUORATE_BOOTSTRAP_UNTIL: "?\d{4}-/gm)).toHaveLength(3);
    });

    test("an API server of Kubernetes accepts the manifests without a warning", async () => {
      const kubectl = await startKubernetes();
      const output = await kubectl(
        `apply --validate=strict --warnings-as-errors -k ${copy}/kubernetes`,
      );
      expect(output).toContain("statefulset.apps/quorate created");
      // This server runs no controller that creates the account, and every pod needs it.
      await kubectl("-n quorate create serviceaccount default");
      const ofRestore = await kubectl(
        `-n quorate apply --validate=strict --warnings-as-errors -f ${copy}/kubernetes/restore.yaml`,
      );
      expect(ofRestore).toContain("pod/restore created");
      const ofApplication = await kubectl(
        `apply --validate=strict --warnings-as-errors -f ${copy}/app/kubernetes.yaml`,
      );
      expect(ofApplication).toContain("statefulset.apps/seats created");
    });
  },
);

/**
 * Starts an API server of Kubernetes without worker nodes. Returns a function that runs kubectl.
 */
async function startKubernetes(): Promise<(line: string) => Promise<string>> {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  const token = crypto.randomUUID();
  writeFileSync(join(copy, "tokens.csv"), `${token},test,1,system:masters\n`);
  const clients = "unix://localhost:1";
  const peers = "unix://localhost:2";
  const key = "systemd/tls/n1-key.pem";
  const programs = {
    etcd: `--listen-client-urls ${clients} --advertise-client-urls ${clients}
      --listen-peer-urls ${peers}`,
    "kube-apiserver": `--etcd-servers unix://${copy}/localhost:1
      --bind-address 127.0.0.1 --secure-port ${port} --cert-dir api
      --advertise-address 127.0.0.1 --endpoint-reconciler-type none --token-auth-file tokens.csv
      --service-account-issuer test --service-account-key-file ${key}
      --service-account-signing-key-file ${key}`,
  };
  for (const [name, flags] of Object.entries(programs)) {
    const child = spawn(join(tools, "bin", name), flags.split(/\s+/), {
      cwd: copy,
      stdio: "ignore",
    });
    const ended = once(child, "close");
    onTestFinished(async () => {
      child.kill("SIGKILL");
      await ended;
    });
  }
  const server =
    `--kubeconfig /dev/null --cache-dir ${copy}/cache ` +
    `-s https://127.0.0.1:${port} --token ${token}`;
  const kubectl = (line: string) =>
    tool("kubectl", `${server} --certificate-authority ${copy}/api/apiserver.crt ${line}`);
  await expect
    .poll(() => kubectl("get --raw /readyz"), { interval: 2000, timeout: 300_000 })
    .toBe("ok");
  return kubectl;
}
