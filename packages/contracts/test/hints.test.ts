import { expect, test } from "vitest";
import { conditionCatalogue, errorCatalogue, incidentCatalogue } from "../src/index.ts";

test("a hint that advises a new cluster or an empty directory names the loss", () => {
  const advice = /quorate (recover|restore(?! --))|restore (it|a backup|the archive)| aside/;
  const hints = [errorCatalogue, conditionCatalogue, incidentCatalogue]
    .flatMap((catalogue) => Object.values(catalogue))
    .flatMap((entry) => [entry, ...Object.values(entry.reasons ?? {})])
    .map(({ hint }) => hint)
    .filter((hint) => advice.test(hint));
  expect(hints).not.toEqual([]);
  expect(hints.filter((hint) => !/\bloses? [^.]*writes|the lost writes/.test(hint))).toEqual([]);
});
