// Lets a test reach a local broker under a name such as "broker.test".

import dns from "node:dns";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Authority } from "@quorate/testkit/certificates";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished, vi } from "vitest";

export function write(text: string): string {
  const path = join(temporaryDirectory(), "file.pem");
  writeFileSync(path, text);
  return path;
}

export function tlsConfig(authority: Authority, hostname = "localhost"): string {
  const { cert, key } = authority.issue({ name: "broker", dnsNames: [hostname] });
  return `tls { cert_file: "${write(cert)}", key_file: "${write(key)}" }`;
}

/** Resolves every name to 127.0.0.1 until the test ends. */
export function resolveToLoopback(): void {
  const { lookup } = dns;
  const spy = vi.spyOn(dns, "lookup").mockImplementation((_hostname, ...rest) => {
    Reflect.apply(lookup, dns, ["127.0.0.1", ...rest]);
  });
  onTestFinished(() => spy.mockRestore());
}
