// Turns each TypeScript or JavaScript code block into a module that can be type-checked.
//
// Code blocks often use names that they don't declare. The generated module imports each of those
// names from the first of these places that defines it:
//
// 1. An earlier block in the same document.
// 2. The document's context file, such as guide-context/locks/jobs.ts for docs/locks/jobs.md.
// 3. guide-context/common.ts.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { parseSync } from "oxc-parser";
import { fileNameOf, type Snippet } from "./snippets.ts";

/** `text` is padded so that its line numbers match the original document. */
export type Module = { readonly file: string; readonly text: string; readonly snippet: Snippet };

/** Maps each name to the file that exports it, and paths like `./state.ts` to the actual file. */
type Scope = Map<string, string>;

export const contextFolder = join(import.meta.dirname, "../../guide-context");

/** Some blocks show just one option, so they're wrapped in the call that accepts that option. */
const callsByOption: Readonly<Record<string, string>> = {
  authorize: "serve(node, {",
  members: "start({ ...options,",
  migrations: "defineState({ tables, commands: {},",
  queries: "defineState({ tables, commands: {},",
};

/** Generates a module in `folder` for each snippet. `snippets` must be in document order. */
export function modulesOf(snippets: readonly Snippet[], folder: string): readonly Module[] {
  const scopes = new Map<string, Scope>();
  return snippets.map((snippet, position) => {
    const scope = scopes.get(snippet.path) ?? contextOf(snippet.path);
    scopes.set(snippet.path, scope);

    const file = join(folder, `${position}.${snippet.kind}`);
    const code = completed(snippet).replaceAll(/\.\/\w+\.ts/g, (path) => scope.get(path) ?? path);
    const ownName = fileNameOf(snippet);
    if (ownName !== undefined) scope.set(`./${ownName}`, file);

    const declared = declaredNames(code);
    const words = new Set(code.match(/[\w$]+/g));
    const imports = [...scope]
      .filter(([name]) => words.has(name) && !declared.includes(name))
      .map(([name, source]) => `import { ${name} } from ${JSON.stringify(source)};`);
    for (const name of declared) scope.set(name, file);

    const exported = exportedNames(code);
    const exports = declared.filter((name) => !exported.includes(name));
    const padding = "\n".repeat(snippet.line - 1);
    const text = `${imports.join(" ")}${padding}${code}\nexport { ${exports.join(", ")} };\n`;
    return { file, text, snippet };
  });
}

function completed({ path, code }: Snippet): string {
  const option = /^(\w+): /.exec(code)?.[1] ?? "";
  const call = callsByOption[option];
  if (call !== undefined) return `${call} ${code}\n});`;
  if (path.startsWith("docs/library/adapters")) {
    const kind = code.includes("flatArchive") ? "archive" : "storage";
    const template = join(root, "packages/create-quorate/templates", kind, "src/index.ts");
    return code.replace("./dist/src/index.js", template);
  }
  // A template's README imports the generated package, so point that import at the template's
  // source.
  return code.replace("PACKAGE_NAME", join(root, dirname(path), "src/index.ts"));
}

function contextOf(path: string): Scope {
  const name = path.replace(/^docs\//, "").replace(/(\/README)?(\.zh-CN)?\.md$/, "");
  const files = ["common", name].map((each) => join(contextFolder, `${each}.ts`));
  // Guides can import "./state.ts", which stands for the reader's own state definition.
  const scope: Scope = new Map([["./state.ts", join(contextFolder, "common.ts")]]);
  for (const file of files.filter(existsSync)) {
    for (const each of exportedNames(readFileSync(file, "utf8"))) scope.set(each, file);
  }
  return scope;
}

function exportedNames(code: string): readonly string[] {
  const entries = parseSync("code.ts", code).module.staticExports.flatMap((each) => each.entries);
  return entries.flatMap(({ exportName }) => exportName.name ?? []);
}

/** Returns the names that `code` imports or declares at the top level. */
function declaredNames(code: string): readonly string[] {
  const { module, program } = parseSync("code.ts", code);
  const imports = module.staticImports.flatMap(({ entries }) => entries);
  // Rewrite the declarations as exports so that the parser lists their names, including
  // destructured ones. `using` declarations can't be exported, so change them to `const`.
  const asExports = program.body
    .filter(({ type }) => /^(Variable|Function|Class|TS\w+)Declaration$/.test(type))
    .map(({ start, end }) => code.slice(start, end).replace(/^(await )?using /, "const "))
    .map((declaration) => `export ${declaration}`);
  return [
    ...imports.map(({ localName }) => localName.value),
    ...exportedNames(code),
    ...exportedNames(asExports.join("\n")),
  ];
}
