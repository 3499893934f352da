// Reads the system's hosts file and DNS search domains, since the Node.js DNS resolver ignores
// both.

import { readFile } from "node:fs/promises";
import { isIP } from "node:net";

/**
 * The contents of the hosts file and resolv.conf. A file that can't be read is treated as empty.
 */
export type SystemNames = { readonly hosts: string; readonly resolvConf: string };

export async function readSystemNames(): Promise<SystemNames> {
  const windowsHosts = `${process.env["SystemRoot"]}\\System32\\drivers\\etc\\hosts`;
  const read = (path: string) => readFile(path, "utf8").catch(() => "");
  const [hosts, resolvConf] = await Promise.all([
    read(process.platform === "win32" ? windowsHosts : "/etc/hosts"),
    read("/etc/resolv.conf"),
  ]);
  return { hosts, resolvConf };
}

/**
 * Looks up a name in the hosts file, returning its IPv6 addresses only if there are no IPv4 ones.
 *
 * A name in the hosts file refers to a single host, which often listens on just one address family.
 * If we returned both families, one address would never respond and the cluster wouldn't be able to
 * bootstrap.
 */
export function addressesInHosts(name: string, { hosts }: SystemNames): readonly string[] {
  const listed = linesOf(hosts.toLowerCase())
    .filter((words) => words.includes(name.toLowerCase(), 1))
    .map(([address = ""]) => address);
  const ofFamily = (family: number) => listed.filter((address) => isIP(address) === family);
  return ofFamily(4).length > 0 ? ofFamily(4) : ofFamily(6);
}

/**
 * Expands a name using the search domains, and returns the candidates in the order specified by
 * resolv.conf(5).
 */
export function candidatesOf(name: string, { resolvConf }: SystemNames): readonly string[] {
  if (name.endsWith(".")) return [name];
  const lines = linesOf(resolvConf);
  const searchLine = lines.findLast(([key]) => key === "search" || key === "domain") ?? [];
  const domains = searchLine.slice(1).filter((domain) => domain !== ".");
  const searched = domains.map((domain) => `${name}.${domain}`);
  const ndotsOption = lines.flat().findLast((word) => /^ndots:\d+$/.test(word)) ?? "ndots:1";
  const ndots = Number(ndotsOption.slice("ndots:".length));
  const dots = name.split(".").length - 1;
  return dots >= ndots ? [name, ...searched] : [...searched, name];
}

/** Strips comments from a file and splits each line into words. */
function linesOf(file: string): readonly (readonly string[])[] {
  return file.split("\n").map((line) =>
    line
      .replace(/[#;].*/, "")
      .trim()
      .split(/\s+/),
  );
}
