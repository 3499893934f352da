// Checks the import order between the directories of a large package, as `arrows.ts` does between
// packages. The order is read from the table in the package's ARCHITECTURE.md, so the two can't
// disagree.
import { dirname, join } from "node:path/posix";
import type { Findings, Repository } from "../repository.ts";
import { lineAt, type SourceFile } from "../source.ts";

const packages = ["node", "raft", "server"];

/** Checks that each directory is in the table, and only imports values from the ones below it. */
export function* importOrder(repository: Repository): Findings {
  for (const name of packages) yield* orderIn(`packages/${name}`, repository);
}

function* orderIn(folder: string, { files, sources }: Repository): Findings {
  const guide = `${folder}/ARCHITECTURE.md`;
  const rows = (files.get(guide) ?? "").matchAll(/^\| \[`([\w-]+)\/`\]/gm);
  const order = Array.from(rows, ([, directory]) => directory);
  for (const source of sources) {
    const { path } = source;
    const own = directoryOf(path, folder);
    if (own === undefined) continue;
    if (!order.includes(own)) {
      yield { path, message: `${own}/ has no place in the import order; add it to ${guide}` };
      continue;
    }
    const above = order.slice(0, order.indexOf(own));
    for (const { specifier, line } of valueImportsOf(source)) {
      const target = directoryOf(join(dirname(path), specifier), folder);
      if (!specifier.startsWith(".") || !above.includes(target)) continue;
      const message =
        `${own}/ can only import types from ${target}/, which is above it in ${guide}; ` +
        "move the shared code down";
      yield { path, line, message, subject: specifier };
    }
  }
}

/** Returns undefined for files that are outside `src` or directly inside it. */
function directoryOf(path: string, folder: string): string | undefined {
  return new RegExp(`^${folder}/src/([^/]+)/`).exec(path)?.[1];
}

/** Returns the imports and re-exports that remain once types have been erased. */
function valueImportsOf({ nodes, text }: SourceFile): SourceFile["imports"] {
  return nodes.flatMap((node) => {
    const isErased =
      node.type === "TSImportType" ||
      ("importKind" in node && node.importKind === "type") ||
      ("exportKind" in node && node.exportKind === "type");
    if (isErased || !("source" in node) || node.source?.type !== "Literal") return [];
    return [{ specifier: String(node.source.value), line: lineAt(text, node.start) }];
  });
}
