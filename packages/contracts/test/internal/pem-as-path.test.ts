import { expect, test } from "vitest";
import { schema } from "../../src/adapter-kit/index.ts";
import { checkPath } from "../../src/internal/index.ts";

const pem = "-----BEGIN PRIVATE KEY-----\nMIGH\n-----END PRIVATE KEY-----\n";

test("PEM text in place of a path gets advice to pass a file path", () => {
  const hint = expect.stringContaining("pass the file path");
  expect(() => checkPath("keyFile", pem)).toThrow(expect.objectContaining({ hint }));
  expect(schema.filePath(pem, "key")).toMatchObject({ expected: "a file path", hint });
});
