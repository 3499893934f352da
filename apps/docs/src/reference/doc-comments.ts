// Extracts doc comments from declarations and their members, and converts them to Markdown.
import type { Comment, Node } from "oxc-parser";
import type { Source } from "./syntax.ts";

/** Returns a node's doc comment as Markdown, or an empty string if it doesn't have one. */
export function docOf(node: Node, source: Source): string {
  const text = commentOf(node, source)?.value.replaceAll(/^[ \t]*\* ?/gm, "") ?? "";
  const linked = text.replaceAll(/\{@link ([^}]+)\}/g, "`$1`");
  const blocks = linked.split(/^(?=@\w)/m).filter((block) => !block.startsWith("@category"));
  return blocks
    .map((block) => markdownOf(block.trim()))
    .join("\n\n")
    .trim();
}

/** Returns true if a member is marked as being for Quorate's own packages only. */
export function isInternal(node: Node, source: Source): boolean {
  return /@internal\b/.test(commentOf(node, source)?.value ?? "");
}

/** Returns true if a declaration is public, but would only clutter the reference. */
export function isHidden(node: Node, source: Source): boolean {
  return /@hidden\b/.test(commentOf(node, source)?.value ?? "");
}

/** Returns true if a declaration is marked as one that its API page should open with. */
export function isStartingPoint(node: Node, source: Source): boolean {
  return /@category Start here\b/.test(commentOf(node, source)?.value ?? "");
}

function commentOf({ start }: Node, { comments, text }: Source): Comment | undefined {
  const before = comments.findLast(({ end, type }) => end <= start && type === "Block");
  if (before?.value.startsWith("*") !== true) return undefined;
  // Allow a union's `|` or a linter directive between the doc comment and the node it documents.
  return /^(?:\s|\||\/\/.*\n)*$/.test(text.slice(before.end, start)) ? before : undefined;
}

function markdownOf(block: string): string {
  const [, tag, rest = ""] = /^@(\w+)\s*([^]*)$/.exec(block) ?? [];
  if (tag === undefined) return block;
  if (tag === "example") {
    const code = rest.includes("```") ? rest : ["```ts", rest, "```"].join("\n");
    return `Example:\n\n${code}`;
  }
  if (tag === "param") return rest.replace(/^(\S+)\s+(?:- )?/, "`$1`: ");
  return `${tag.charAt(0).toUpperCase()}${tag.slice(1)} ${rest}`;
}
