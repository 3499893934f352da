// The README of a published package begins with a picture and a command that installs all that its first example imports.
import type { Package } from "../repository.ts";
import type { Rule } from "../rule.ts";

const screenLines = 16;

export const firstScreen: Rule = {
  name: "first-screen",
  check: ({ packages, has, text }) =>
    packages
      .filter(({ manifest }) => manifest.private !== true)
      .flatMap((each) => {
        const path = `${each.folder}/README.md`;
        return missingIn(has(path) ? text(path) : "", each).map((part) => ({ path, line: 1, message: `add ${part}` }));
      }),
};

/** Returns the first block of TypeScript. The release check compiles and runs it. */
export function firstExample(readme: string): string | undefined {
  return /^```(?:ts|typescript)\b[^\n]*\n(.*?)^```$/ms.exec(readme)?.[1];
}

function missingIn(readme: string, { manifest }: Package): readonly string[] {
  const screen = readme.split("\n").slice(0, screenLines).join("\n");
  const example = firstExample(readme);
  const installed = (readme.match(/npm install [^\n`#]+/g) ?? []).flatMap((command) => command.split(" "));
  const imported = new Set(example?.match(/(?<=from ")@quorate\/[\w-]+/g));
  return [
    ...(screen.includes("![") ? [] : [`a picture to the first ${screenLines} lines`]),
    ...(/^np[mx] /m.test(screen) ? [] : [`the install command to the first ${screenLines} lines`]),
    ...(example === undefined && "." in Object(manifest["exports"])
      ? ["the smallest complete example, in TypeScript"]
      : []),
    ...[...imported].filter((name) => !installed.includes(name)).map((name) => `${name} to the install command`),
  ];
}
