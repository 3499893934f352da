// Compiles `member.go` against Debian's package of hashicorp/raft. It downloads nothing.
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { cacheFolder, execute } from "@quorate/testkit/debian-package";
import type { Program } from "@quorate/testkit/programs";

const DEBIAN_GOPATH = "/usr/share/gocode";
const remedy =
  "The comparison needs Go 1.23 and hashicorp/raft 1.5, or later versions. On Debian 13:\n" +
  "  apt install golang-go golang-github-hashicorp-raft-dev " +
  "golang-github-hashicorp-raft-boltdb-dev\n" +
  "For other systems, see docs/explanation/scaling.md#run-the-benchmarks";

/** Rejects with the remedy if Go or the library is missing or too old. */
export async function buildHashicorpMember(env = process.env): Promise<Program> {
  const ownFolders = env["GOPATH"]?.split(delimiter) ?? [];
  const goPath = ownFolders.find(hasLibrary) ?? DEBIAN_GOPATH;
  const options = { env: { ...env, GOPATH: goPath, GO111MODULE: "off", CGO_ENABLED: "0" } };
  const path = join(cacheFolder("hashicorp-raft"), "member");
  try {
    await execute("go", ["build", "-o", path, join(import.meta.dirname, "member.go")], options);
  } catch (cause) {
    throw new Error(`member.go cannot be built: ${String(cause)}\n${remedy}`, { cause });
  }
  const { stdout: goVersion } = await execute("go", ["env", "GOVERSION"], options);
  return { path, env, version: `${libraryVersion(goPath)} (${goVersion.trim()})` };
}

function hasLibrary(goPath: string): boolean {
  return existsSync(join(goPath, "src/github.com/hashicorp/raft"));
}

/** The library's sources do not contain their version, but the changelog of the package does. */
function libraryVersion(goPath: string): string {
  const file = join(goPath, "../doc/golang-github-hashicorp-raft-dev/changelog.Debian.gz");
  const changelog = existsSync(file) ? gunzipSync(readFileSync(file)).toString() : "";
  return /\d+(\.\d+)+/.exec(changelog)?.[0] ?? "of an unknown version";
}
