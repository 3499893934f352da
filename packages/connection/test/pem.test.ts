// A PEM string is read completely, or the error names the part that cannot be read.

import { certificatesIn } from "@quorate/connection";
import { Authority } from "@quorate/testkit/certificates";
import { describe, expect, test } from "vitest";
import { privateKeyIn } from "../src/pem.ts";

const [older, newer] = [new Authority("Older").pem, new Authority("Newer").pem];
const { cert, key } = new Authority().issue({ name: "n1" });
const crl = "-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n";
const body = older.split("\n").slice(1, -2).join("\n");

describe("certificates are found", () => {
  test.each([
    ["one after the other", older + newer],
    ["without a line end between them", older.trimEnd() + newer],
    [
      "with lines that end as on Windows",
      (older + newer).replaceAll("\r\n", "\n").replaceAll("\n", "\r\n"),
    ],
    [
      "between comments",
      `subject=CN = Older\n${older}\n# since 2026 - replaces the older one\n${newer}`,
    ],
    ["next to a private key", older + key + newer],
  ])("%s", (_where, text) => {
    expect(certificatesIn(text, "ca.pem").length).toBe(2);
  });
});

describe("a text is rejected", () => {
  test.each([
    [
      "that ends too early",
      older + newer.slice(0, 400),
      /^ca\.pem cannot be used: line \d+ belongs to a PEM block that/,
    ],
    ["whose first certificate lacks its end", older.slice(0, 400) + newer, /line 1 belongs/],
    [
      "with a certificate without its first and last line",
      `${newer}${body}`,
      /belongs to a PEM block/,
    ],
    [
      "with a first line that is misspelt",
      older + newer.replace("-----BEGIN", "----BEGIN"),
      /belongs to a PEM block/,
    ],
    ["with something else in it", older + crl, /it contains a block "X509 CRL", which is not read/],
    ["without certificates", key, /there is no certificate in it/],
  ])("%s", (_what, text, message) => {
    expect(() => certificatesIn(text, "ca.pem")).toThrow(message);
  });
});

test("a private key is found next to certificates", () => {
  expect(privateKeyIn(cert + key, "key.pem").trim()).toBe(key.trim());
});

test.each([
  ["missing", cert, /there is no private key in it/],
  ["encrypted", key.replaceAll("PRIVATE", "ENCRYPTED PRIVATE"), /its private key is encrypted/],
])("a private key that is %s is reported", (_what, text, message) => {
  expect(() => privateKeyIn(text, "key.pem")).toThrow(message);
});
