// Reads the hosts file and the search domains of the system. Node's DNS resolver uses neither.

import { readFile } from "node:fs/promises";
import { isIP } from "node:net";

/** The contents of the system's files. A file that cannot be read is empty. */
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
 * Returns the IPv4 addresses of a name in a hosts file, or else its IPv6 addresses.
 *
 * Such a name is one machine, which often listens on only one address family. The address of the
 * other family would never respond, and that would prevent a cluster from bootstrapping.
 */
export function addressesInHosts(name: string, { hosts }: SystemNames): readonly string[] {
  const listed = linesOf(hosts.toLowerCase())
    .filter((words) => words.includes(name.toLowerCase(), 1))
    .map(([address = ""]) => address);
  const ofFamily = (family: number) => listed.filter((address) => isIP(address) === family);
  return ofFamily(4).length > 0 ? ofFamily(4) : ofFamily(6);
}

/** Returns the full names to query, in the order of resolv.conf(5). */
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

/** Splits a file into lines of words, without comments. */
function linesOf(file: string): readonly (readonly string[])[] {
  return file.split("\n").map((line) =>
    line
      .replace(/[#;].*/, "")
      .trim()
      .split(/\s+/),
  );
}
