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
      /^ca\.pem .*incomplete PEM block at line \d+/,
    ],
    [
      "whose first certificate lacks its end",
      older.slice(0, 400) + newer,
      /incomplete .* line 1\b/,
    ],
    [
      "with a certificate without its first and last line",
      `${newer}${body}`,
      /incomplete PEM block/,
    ],
    [
      "with a first line that is misspelt",
      older + newer.replace("-----BEGIN", "----BEGIN"),
      /incomplete PEM block/,
    ],
    ["with something else in it", older + crl, /unsupported "X509 CRL"/],
    ["that is a path", "tls/n1.pem", /must be the contents of a PEM file/],
    ["without certificates", key, /doesn't contain a certificate/],
  ])("%s", (_what, text, message) => {
    expect(() => certificatesIn(text, "ca.pem")).toThrow(message);
  });
});

test("a private key is found next to certificates", () => {
  expect(privateKeyIn(cert + key, "key.pem").trim()).toBe(key.trim());
});

test.each([
  ["a path", "key.pem", /must be the contents of a PEM file/],
  ["missing", cert, /doesn't contain a private key/],
  ["encrypted", key.replaceAll("PRIVATE", "ENCRYPTED PRIVATE"), /key is encrypted/],
])("a private key that is %s is reported", (_what, text, message) => {
  expect(() => privateKeyIn(text, "key.pem")).toThrow(message);
});
