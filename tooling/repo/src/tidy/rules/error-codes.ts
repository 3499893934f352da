// The lint rule for error codes.
import type { Findings, Repository } from "../repository.ts";
import { lineAt, type SourceFile } from "../source.ts";

const catalogues = [
  "packages/contracts/src/error-catalogue.ts",
  "packages/contracts/src/condition-catalogue.ts",
  "packages/server/src/http/responses/problem-catalogue.ts",
  "packages/cli/src/program/exit-codes.ts",
];

/**
 * Checks that every error code has a title and a hint in one of the catalogues, and that every
 * declared code is used.
 */
export function* errorCodes({ sources }: Repository): Findings {
  const find = (files: readonly SourceFile[], pattern: RegExp) =>
    files.flatMap(({ path, text }) =>
      [...text.matchAll(pattern)].map(({ 1: subject = "", index }) => ({
        path,
        line: lineAt(text, index),
        subject,
      })),
    );
  const inCatalogues = catalogues.flatMap((catalogue) =>
    sources.filter(({ path }) => path === catalogue),
  );
  const products = sources.filter(({ path }) =>
    /^(packages\/[^/]+|apps\/counter)\/src\//.test(path),
  );
  const others = products.filter((source) => !inCatalogues.includes(source));
  // Entries in the service's catalogue that reuse a title from another catalogue don't count as
  // declarations.
  const declared = find(
    inCatalogues,
    /^ {2}(QUORATE_[A-Z_]+): (?:\{|(?:permanent|retryable|rejection|rejectionForNow|entry)\()/gm,
  );
  const named = find(
    others,
    /(?<!(?:env|variables)\[|name: |checkPath\()["'](QUORATE_[A-Z]+(?:_[A-Z]+)*)["']/g,
  );
  // An application's state machine describes its own rejection codes, so they aren't in the
  // catalogues.
  const states = others.filter(({ path }) => path.startsWith("apps/counter/src/state/"));
  const known = [...declared, ...find(states, /case "(QUORATE_[A-Z_]+)":/g)];
  for (const one of named) {
    if (!known.some(({ subject }) => subject === one.subject)) {
      yield {
        ...one,
        message: `${one.subject} doesn't have a title and hint; declare it in ${catalogues[0]}`,
      };
    }
  }
  for (const one of declared) {
    if (declared.find(({ subject }) => subject === one.subject) !== one) {
      yield { ...one, message: `${one.subject} is declared twice; remove one declaration` };
    }
    if (!named.some(({ subject }) => subject === one.subject)) {
      yield { ...one, message: `${one.subject} is never used; remove it` };
    }
  }
}
