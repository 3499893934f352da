// Built files import nothing that their package does not declare: a test run inside the workspace would not notice.
import { builtinModules } from "node:module";
import { parseSource } from "../../tidy/src/source.ts";

export function undeclaredImports(file: string, text: string, declared: readonly string[]): readonly string[] {
  return parseSource(file, text)
    .imports.filter(({ specifier }) => !isDeclared(specifier, declared))
    .map(({ specifier, line }) => `${file}:${line} imports ${specifier}, which is not among the dependencies`);
}

function isDeclared(specifier: string, declared: readonly string[]): boolean {
  const isOwn = specifier.startsWith(".") || specifier.startsWith("node:") || builtinModules.includes(specifier);
  return isOwn || declared.some((name) => specifier === name || specifier.startsWith(`${name}/`));
}
