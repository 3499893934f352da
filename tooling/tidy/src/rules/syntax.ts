// Unwanted syntax for which oxlint has no rule: enums, decorators, `private` instead of `#field`, and `import.meta` in the core.
import type { AccessorProperty, MethodDefinition, Node, PropertyDefinition } from "oxc-parser";
import type { Finding } from "../rule.ts";
import { sourceRule } from "../rule.ts";
import { walk } from "../source.ts";

export const syntax = sourceRule({
  name: "syntax",
  check: ({ path, program, lineAt }) => {
    const found: Finding[] = [];
    walk(program, (node) => {
      const complaint = complaintAbout(node, path);
      if (complaint !== undefined) found.push({ path, line: lineAt(node.start), ...complaint });
    });
    return found;
  },
});

type Complaint = Pick<Finding, "message" | "subject">;

function complaintAbout(node: Node, path: string): Complaint | undefined {
  switch (node.type) {
    case "MetaProperty":
      if (node.meta.name !== "import" || !path.startsWith("packages/core/src/")) return undefined;
      return { subject: "import.meta", message: "the core is a function of its inputs: pass this value in" };
    case "TSEnumDeclaration":
      return { subject: "enum", message: "write a union of literals, not an enum" };
    case "Decorator":
      return { subject: "decorator", message: "call the function instead of decorating: the syntax must be erasable" };
    case "PropertyDefinition":
    case "MethodDefinition":
    case "AccessorProperty":
      return complaintAboutMember(node);
    default:
      return undefined;
  }
}

function complaintAboutMember(node: PropertyDefinition | MethodDefinition | AccessorProperty): Complaint | undefined {
  // A constructor cannot be called #constructor; keeping it private is how a class insists on its factory.
  const isConstructor = node.type === "MethodDefinition" && node.kind === "constructor";
  if (node.accessibility === "private" && !isConstructor)
    return { subject: "private", message: "write `#name`: it is private at run time too" };
  if ("definite" in node && node.definite) {
    return { subject: "!", message: "give the field a value, do not promise one with `!`" };
  }
  return undefined;
}
