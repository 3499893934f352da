// Compiles `member.go` against Debian's hashicorp/raft package, without downloading anything.
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { cacheFolder, execute } from "@quorate/testkit/debian-package";
import type { Program } from "@quorate/testkit/programs";

const DEBIAN_GOPATH = "/usr/share/gocode";
const remedy =
  "This comparison requires Go 1.23+ and hashicorp/raft 1.5+. On Debian 13, run:\n" +
  "  apt install golang-go golang-github-hashicorp-raft-dev " +
  "golang-github-hashicorp-raft-boltdb-dev\n" +
  "For other systems, see docs/explanation/benchmarks.md#run-the-benchmarks";

/**
 * Builds `member.go`. If Go or hashicorp/raft is missing or too old, rejects with installation
 * instructions.
 */
export async function buildHashicorpMember(env = process.env): Promise<Program> {
  const ownFolders = env["GOPATH"]?.split(delimiter) ?? [];
  const goPath = ownFolders.find(hasLibrary) ?? DEBIAN_GOPATH;
  const options = { env: { ...env, GOPATH: goPath, GO111MODULE: "off", CGO_ENABLED: "0" } };
  const path = join(cacheFolder("hashicorp-raft"), "member");
  const sources = ["member.go", "ideal-log.go"].map((file) => join(import.meta.dirname, file));
  try {
    await execute("go", ["build", "-o", path, ...sources], options);
  } catch (cause) {
    throw new Error(`failed to build member.go: ${String(cause)}\n${remedy}`, { cause });
  }
  const { stdout: goVersion } = await execute("go", ["env", "GOVERSION"], options);
  return { path, env, version: `${libraryVersion(goPath)} (${goVersion.trim()})` };
}

function hasLibrary(goPath: string): boolean {
  return existsSync(join(goPath, "src/github.com/hashicorp/raft"));
}

/**
 * Reads the hashicorp/raft version from the Debian changelog, since it isn't recorded in the
 * library's source.
 */
function libraryVersion(goPath: string): string {
  const file = join(goPath, "../doc/golang-github-hashicorp-raft-dev/changelog.Debian.gz");
  const changelog = existsSync(file) ? gunzipSync(readFileSync(file)).toString() : "";
  return /\d+(\.\d+)+/.exec(changelog)?.[0] ?? "of an unknown version";
}
