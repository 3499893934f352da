// The options of the watcher of certificate files. The tests of transport-tcp cover reloading and expiry.

import { CertificateFiles } from "@quorate/connection/certificates";
import { expect, test } from "vitest";

test("an option that is undefined has its default", async () => {
  const options = {
    files: { cert: "missing.pem", key: "missing-key.pem" },
    name: undefined as never,
  };
  const files = new CertificateFiles(options, { onLoaded: () => {}, onWarning: () => {} });
  await expect(files.start()).rejects.toThrow("tls.cert (missing.pem) cannot be used");
});
