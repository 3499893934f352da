// The options of the watcher of certificate files. The tests of transport-tcp cover reloading and
// expiry.

import { X509Certificate } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { CertificateFiles } from "@quorate/connection/certificates";
import { Authority } from "@quorate/testkit/certificates";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";

test("an option that is undefined has its default", async () => {
  const options = {
    files: { cert: "missing.pem", key: "missing-key.pem" },
    name: undefined as never,
  };
  const files = new CertificateFiles(options, { onLoaded: () => {}, onCondition: () => {} });
  await expect(files.start()).rejects.toThrow(/^tls\.cert \(missing\.pem\) .*ENOENT/);
});

test("a renewed certificate in the same file takes over when it becomes valid", async () => {
  const authority = new Authority();
  const { cert, key } = authority.issue({ name: "a", validDays: [-1, 5] });
  const renewed = authority.issue({ name: "a", validDays: [2, 90], key }).cert;
  const directory = temporaryDirectory();
  const file = join(directory, "all.pem");
  writeFileSync(file, renewed + key + cert);
  let nowMs = Date.now();
  const seen: string[] = [];
  const files = new CertificateFiles(
    { files: { cert: file, key: file }, reloadMs: 1, wallClock: () => nowMs },
    {
      onLoaded: ({ loaded }) => seen.push(loaded.fingerprint),
      onCondition: ({ code }) => seen.push(code),
    },
  );
  onTestFinished(() => files.close());
  await files.start();
  nowMs += 3 * 24 * 60 * 60 * 1000;
  const fingerprints = [cert, renewed].map((pem) => new X509Certificate(pem).fingerprint256);
  await expect.poll(() => seen).toEqual(fingerprints);
});
