// Collects every command in the counter service's guides that talks to a running cluster, so that a
// command is tested as soon as someone adds it to a guide.
import { readSnippets, type Snippet } from "../guides/snippets.ts";

export type Command = {
  /** Where the guide shows the command, as `path:line`. */
  readonly source: string;
  readonly script: string;
  /** The comment that follows the command, or an empty string if there isn't one. */
  readonly comment: string;
};

/** The counter and register that placeholders refer to. The test creates both, with the value 1. */
export const exampleKey = "shop/item";

const guides = ["tutorial", "counters", "writes"].map((name) => `docs/service/${name}.md`);

/** Matches the tutorial's commands for installing, starting and killing nodes. */
const managesNodes = /^(npx|cd|npm|export|for|done|echo|kill|quorate-counter start)\b/;

/** Values for the placeholders in the guides' tables, applied in this order. */
const placeholders: readonly (readonly [RegExp, string])[] = [
  [/--if-absent KEY/, "--if-absent shop/new"],
  [/\b(NAME|KEY)\b/g, exampleKey],
  [/\{(name|key)\}/, encodeURIComponent(exampleKey)],
  [/\[?PREFIX\]?/, "shop/"],
  [/prefix=(?=&|$)/, "prefix=shop/"],
  [/&(after|limit)=…?(?=&|$)/g, ""],
  [/\[BY\]|\bEXPECTED\b|\bVALUE\b|\$value/g, "1"],
  [/\bPATH\b/, "config/cluster.json"],
  [/COMMAND…/, "true"],
  [/\[…\]/, '[{"type": "increment", "name": "batched"}]'],
  [/…/g, "1"],
];

/** Returns the commands from shell blocks and tables, in the order that the guides show them. */
export function readCommands(): readonly Command[] {
  const snippets = guides.flatMap(readSnippets);
  return snippets.flatMap((snippet, index) => {
    const source = `${snippet.path}:${snippet.line}`;
    if (snippet.kind === "sh") return splitScript(snippet.code, source);
    if (snippet.kind !== "inline") return [];
    const scripts = [...expandUsage(snippet.code), ...toCurl(snippet, snippets[index + 1])];
    return scripts.map((script) => ({ source, script, comment: "" }));
  });
}

/** Returns the TypeScript examples, which use `@quorate/client`. */
export function readPrograms(): readonly string[] {
  const blocks = guides.flatMap(readSnippets).filter(({ kind }) => kind === "ts");
  return blocks.map(({ code }) => code);
}

function splitScript(code: string, source: string): Command[] {
  // A command ends at the first newline that isn't quoted or escaped.
  const commands = code.match(/(?:'[^']*'|\\\n|[^\n])+/g) ?? [];
  return commands
    .map((command) => command.trim().split(/ +# /))
    .map(([script = "", comment = ""]) => ({ source, script, comment }))
    .filter(({ script }) => !managesNodes.test(script));
}

/** Expands a usage line such as `counter get|ttl NAME` into one command for each alternative. */
function expandUsage(code: string): string[] {
  const usage = code.replace(/^quorate-counter /, "");
  if (!/^(counter|register|lock)[ \\]/.test(usage)) return [];
  let scripts = ["quorate-counter"];
  for (const word of fillIn(usage).split(" ")) {
    const alternatives = word.split("\\|");
    scripts = scripts.flatMap((script) => alternatives.map((each) => `${script} ${each}`));
  }
  return scripts;
}

/** Turns a route such as `PUT /v1/registers/{key}`, and any body after it, into a curl command. */
function toCurl({ code, line }: Snippet, next: Snippet | undefined): string[] {
  const [, method, path] = /^([A-Z]+) (\/v1\/\S+)$/.exec(fillIn(code)) ?? [];
  if (method === undefined) return [];
  const hasBody = next?.line === line && next.code.startsWith("{");
  const body = hasBody ? ` --json '${fillIn(next.code)}'` : "";
  return [`curl -N -X ${method} 'http://127.0.0.1:8101${path}'${body}`];
}

function fillIn(text: string): string {
  return placeholders.reduce((result, [pattern, value]) => result.replace(pattern, value), text);
}
