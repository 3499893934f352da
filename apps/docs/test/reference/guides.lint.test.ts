// The guides and READMEs name options, routes and metrics in prose. Each such name must be in the
// reference, which is generated from the sources.
import { globSync } from "node:fs";
import { configKeys } from "@quorate/cli/reference";
import { expect, test } from "vitest";
import { apiPackages, placesIn } from "../../src/reference/api.ts";
import { allMetrics } from "../../src/reference/metrics.ts";
import { optionsAt } from "../../src/reference/options.ts";
import { routesOf } from "../../src/reference/routes.ts";
import { describeService } from "../../src/reference/service.ts";
import { readText, repositoryRoot } from "../../src/site/repository.ts";

const paths = globSync(["docs/**/*.md", "packages/*/README.md"], { cwd: repositoryRoot });

/** Returns each name that `find` finds in a document and that is not known, with that document. */
function unknownNames(
  find: (text: string) => readonly string[],
  isKnown: (name: string) => boolean,
): string[] {
  const found = paths.flatMap((path) => find(readText(path)).map((name) => ({ path, name })));
  // Tables in another form would otherwise pass without a check.
  expect(found.length).toBeGreaterThan(20);
  return found.filter(({ name }) => !isKnown(name)).map(({ path, name }) => `${path}: ${name}`);
}

/** Returns the names in code in each column of a table whose heading matches. */
function namesInColumn(text: string, heading: RegExp): string[] {
  const tables = text.match(/^(\|.*\n)+/gm) ?? [];
  return tables.flatMap((table) => {
    const [headings = [], ...rows] = table.split("\n").map((row) => row.split(/(?<!\\)\|/));
    const column = headings.findIndex((cell) => heading.test(cell.trim()));
    return rows.flatMap((row) => row[column]?.match(/(?<=(?:^| )`)[a-z][\w.]*(?=`)/g) ?? []);
  });
}

test("each row of a table of options names an option or a key of the configuration", () => {
  const terms = [...apiPackages.flatMap(placesIn).flatMap(optionsAt), ...configKeys];
  const known = new Set(terms.map(({ name }) => name.replace("?", "")));
  // The reference does not list the fields of every nested option.
  const isKnown = (name: string) => known.has(name) || known.has(name.replace(/\..+/, ""));
  const withDefaults = (text: string) => text.match(/^\|.*\| default +\|.*\n(\|.*\n)+/gim) ?? [];
  const find = (text: string) => namesInColumn(withDefaults(text).join("\n"), /^(option|key)$/i);
  expect(unknownNames(find, isKnown)).toEqual([]);
});

test("each request for a path under /v1 has a route", () => {
  const routes = routesOf(describeService().openApi).map(({ name }) => name);
  // Pages send these requests to the check of their origin, which runs before all routes.
  const probes = ["GET /v1/client", "OPTIONS /v1/client"];
  const patterns = [...routes, ...probes].map(
    (route) => new RegExp(`^${route.replaceAll(/\{\w+\}/g, "[^/]+")}$`),
  );
  const find = (text: string) => text.match(/(?<=`)[A-Z]+ \/v1\/[^`?*\s]+(?=[`?])/g) ?? [];
  expect(unknownNames(find, (name) => patterns.some((each) => each.test(name)))).toEqual([]);
});

test("each metric in a table exists", () => {
  const known = allMetrics().flatMap(({ name }) => [name, name.replace("quorate_", "")]);
  const find = (text: string) => namesInColumn(text, /^metrics?$/i);
  expect(unknownNames(find, (name) => known.includes(name))).toEqual([]);
});
