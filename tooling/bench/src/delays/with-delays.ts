// Runs benchmarks in a private network namespace, where every packet and every fsync is delayed.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import { cacheFolder, execute, findInstalled } from "@quorate/testkit/debian-package";
import { type Benchmark, CannotMeasure, type Series } from "../measure.ts";
import type { Delays } from "./delays.ts";
import type { Request } from "./inside.ts";

const built = cacheFolder("delays");
const delayProgram = join(built, "delay");
const preloadedLibrary = join(built, "write-through.so");
const installHint =
  "On Debian, run `apt install gcc libc6-dev iproute2 iptables libnetfilter-queue-dev`.";

/** Starts the loopback interface and sends its packets to the queue that `delay.c` reads. */
const setUpNetwork = `
  export PATH="$PATH:/usr/sbin:/usr/local/sbin"
  ip link set lo up
  iptables -A OUTPUT -j NFQUEUE --queue-num 0
  exec "$@"`;

export interface Host {
  readonly platform: string;
  readonly isRoot: boolean;
  readonly findProgram: (name: string) => Promise<string | undefined>;
}

const thisHost: Host = {
  platform: process.platform,
  isRoot: process.getuid?.() === 0,
  findProgram: findInstalled,
};

/** Rejects with an error that lists everything the delays need and the host doesn't have. */
export async function checkHost({ platform, isRoot, findProgram }: Host): Promise<void> {
  if (platform !== "linux") {
    throw new CannotMeasure("`--delays` only works on Linux. Run it in a Linux virtual machine.");
  }
  const problems = isRoot ? [] : ["`--delays` has to run as root, to create a network namespace."];
  const missing: string[] = [];
  for (const name of ["gcc", "ip", "iptables", "unshare"]) {
    if ((await findProgram(name)) === undefined) missing.push(name);
  }
  if (missing.length > 0) problems.push(`\`--delays\` needs ${missing.join(", ")}. ${installHint}`);
  if (problems.length > 0) throw new CannotMeasure(problems.join("\n"));
}

/** Checks that this host can add the delays, and compiles the programs that add them. */
export async function prepareDelays(): Promise<void> {
  await checkHost(thisHost);
  mkdirSync(built, { recursive: true });
  await compile("delay.c", delayProgram, ["-lnetfilter_queue", "-lnfnetlink"]);
  await compile("write-through.c", preloadedLibrary, ["-shared", "-fPIC"]);
}

async function compile(file: string, output: string, flags: readonly string[]): Promise<void> {
  try {
    await execute("gcc", ["-O2", "-o", output, join(import.meta.dirname, file), ...flags]);
  } catch (cause) {
    const problem = `\`--delays\` failed to compile ${file}: ${String(cause).trimEnd()}`;
    throw new CannotMeasure(`${problem}\n${installHint}`, { cause });
  }
}

/**
 * Works like `measure`, but in a child process that's subject to the delays. The child can't reach
 * the internet, so any third-party programs must have been downloaded already.
 */
export async function measureWithDelays(
  benchmarks: readonly Benchmark[],
  { runs, sampleMs, keys, databaseMiB }: Omit<Request, "names" | "resultsFile">,
  { syncMs, roundTripMs }: Delays,
): Promise<readonly Series[]> {
  using folder = temporaryFolder("delays");
  const resultsFile = join(folder.path, "results.json");
  const names = benchmarks.map(({ name }) => name);
  const request: Request = { names, runs, sampleMs, keys, databaseMiB, resultsFile };

  const inNamespace = ["--net", "sh", "-ec", setUpNetwork, "sh"];
  const delayed = [delayProgram, `${(1000 * roundTripMs) / 2}`, `${1000 * syncMs}`];
  const preloaded = ["env", `LD_PRELOAD=${preloadedLibrary}`];
  const node = [process.execPath, ...process.execArgv, "--disable-warning=ExperimentalWarning"];
  const program = [join(import.meta.dirname, "inside.ts"), JSON.stringify(request)];
  const args = [...inNamespace, ...delayed, ...preloaded, ...node, ...program];
  const child = spawn("unshare", args, { stdio: "inherit" });
  using resources = new DisposableStack();
  resources.use(cleanUp(() => child.kill()));

  const [exitCode] = await once(child, "close");
  if (exitCode !== 0) {
    throw new CannotMeasure(
      `failed to run ${names.join(", ")} with delays. If the error above is about permissions, ` +
        "note that a container has to be privileged.",
    );
  }
  return JSON.parse(readFileSync(resultsFile, "utf8"));
}
