// Finds the lines where a file declares its functions, methods and classes. This lets links refer
// to a declaration by name, so that they don't break when line numbers change.
import { parseSync, Visitor } from "oxc-parser";

/** Maps 1-based line numbers to declared names. Only a name's first declaration is included. */
export function declarationsIn(path: string, code: string): Map<number, string> {
  const names = new Map<number, string>();
  if (!/\.[cm]?[jt]sx?$/.test(path)) return names;

  const add = (key: { type: string; start: number } | null) => {
    if (key === null || !("name" in key) || typeof key.name !== "string") return;
    if ([...names.values()].includes(key.name)) return;
    const line = code.slice(0, key.start).split("\n").length;
    names.set(line, key.name);
  };
  const visitor = new Visitor({
    FunctionDeclaration: ({ id }) => add(id),
    ClassDeclaration: ({ id }) => add(id),
    MethodDefinition: ({ key }) => add(key),
    VariableDeclarator: ({ id, init }) => {
      if (init?.type === "ArrowFunctionExpression") add(id);
    },
  });
  visitor.visit(parseSync(path, code).program);
  return names;
}
