import { expect, test } from "vitest";
import {
  conditionCatalogue,
  errorCatalogue,
  incidentCatalogue,
  QuorateError,
} from "../src/index.ts";
import { serviceHints, withServiceHint } from "../src/internal/service-hints.ts";

test("a hint that advises a new cluster or an empty directory names the loss", () => {
  const advice =
    /quorate (recover|restore(?! --))|Cluster\(\)|restore (it|a backup|the archive)| aside/;
  const hints = [errorCatalogue, conditionCatalogue, incidentCatalogue]
    .flatMap((catalogue) => Object.values(catalogue))
    .flatMap((entry) => [entry, ...Object.values(entry.reasons ?? {})])
    .map(({ hint }) => hint)
    .concat(Object.values(serviceHints))
    .filter((hint) => advice.test(hint));
  expect(hints).not.toEqual([]);
  expect(hints.filter((hint) => !/\bloses? [^.]*writes|the lost writes/.test(hint))).toEqual([]);
});

test.each(Object.keys(serviceHints))("the service's hint for %s replaces a listed one", (key) => {
  const [code = "", reason] = key.split("/");
  const entry = errorCatalogue[code] ?? conditionCatalogue[code];
  expect(reason === undefined ? entry : entry?.reasons?.[reason]).toBeDefined();
});

test.each([
  [{ code: "QUORATE_LOG_CORRUPT" }, "quorate recover"],
  [{ code: "QUORATE_LOG_CORRUPT", reason: "unlisted" }, "quorate recover"],
  [{ code: "QUORATE_LOG_CORRUPT", hint: "its own hint" }, "its own hint"],
  [{ code: "QUORATE_ARCHIVE_FAILED", reason: "corrupt" }, "quorate archive verify"],
  [{ code: "QUORATE_STORAGE_MISMATCH", reason: "database" }, "openDatabase()"],
])("the service's hint for %j mentions %s", (fields, advice) => {
  const error = new QuorateError<string>({ ...fields, message: "failed" });
  expect(withServiceHint(error).hint).toContain(advice);
});
