// Follows the Compose guide for the counter service. Shared by the tests for both cluster sizes.
import { startBucket } from "./bucket.ts";
import { buildWithCompose, isolateCompose, nodeBeside } from "./compose.ts";
import { allowFirstStart, copyProject } from "./projects.ts";
import type { Shell } from "./shell.ts";
import { step } from "./steps.ts";
import { Writer } from "./writer.ts";

export const guide = "docs/deploy/compose.md";

export class ComposeService {
  /** A shell in the `compose` directory. */
  readonly shell: Shell;
  readonly #image: string;

  /** Follows the guide up to the point where the nodes are started. */
  static async prepare(): Promise<ComposeService> {
    const deploy = await copyProject("service");
    allowFirstStart(deploy, "compose/config/cluster.json");
    await deploy.run(step(guide, "tls init"));
    const shell = isolateCompose(deploy.in("compose"));
    return new ComposeService(shell, await buildWithCompose(shell, "service"));
  }

  private constructor(shell: Shell, image: string) {
    this.shell = shell;
    this.#image = image;
  }

  /** Starts a bucket and writes `archive.env`. Running nodes don't pick up the change. */
  async configureArchive(): Promise<void> {
    const bucket = await startBucket(this.shell);
    this.shell.write("archive.env", bucket.envFile);
  }

  /** Starts a client, and waits until the cluster has acknowledged some of its writes. */
  async startWriter(nodes: readonly string[]): Promise<Writer> {
    const writer = new Writer(this.shell, {
      kind: "service",
      node: nodeBeside(this.#image),
      urls: nodes.map((node) => `https://${node}:8101`),
      token: this.shell.read("operator.token"),
      ca: this.shell.read("tls/ca.pem"),
    });
    await writer.progress();
    return writer;
  }

  /** Runs a script in which `quorate` is the guide's shell function, and returns its stdout. */
  follow(script: string): Promise<string> {
    return this.shell.run(`${step(guide, "quorate()")}\n${script}`);
  }

  /** Like `follow`, but expects the script to exit with `exitCode`, and also returns its stderr. */
  followUntilExit(script: string, exitCode: number): Promise<string> {
    return this.follow(`
      exec 2>&1
      set +e
      (set -e\n${script}\n)
      [ $? = ${exitCode} ]`);
  }

  /** Kills a node and deletes its data directory. */
  async loseDisk(node: string): Promise<void> {
    await this.shell.run(`
      docker rm --force $(docker compose ps --all --quiet ${node})
      rm -r data/${node}`);
  }
}
