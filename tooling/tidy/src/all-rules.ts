// The house rules that a program can check, in the order in which they are reported.
import type { Rule } from "./rule.ts";
import { documented } from "./rules/documented.ts";
import { errorCodes } from "./rules/error-codes.ts";
import { fileSize } from "./rules/file-size.ts";
import { functionSize } from "./rules/function-size.ts";
import { importArrows } from "./rules/import-arrows.ts";
import { links } from "./rules/links.ts";
import { manifestArrows } from "./rules/manifest-arrows.ts";
import { manifests } from "./rules/manifests.ts";
import { namedTests } from "./rules/named-tests.ts";
import { noCycles } from "./rules/no-cycles.ts";
import { openingComment } from "./rules/opening-comment.ts";
import { places } from "./rules/places.ts";
import { plainEnglish } from "./rules/plain-english.ts";
import { platformNeutral } from "./rules/platform-neutral.ts";
import { projectReferences } from "./rules/project-references.ts";
import { syntax } from "./rules/syntax.ts";
import { usedDependencies } from "./rules/used-dependencies.ts";
import { firstScreen } from "./rules/first-screen.ts";
import { translations } from "./rules/translations.ts";
import { wording } from "./rules/wording.ts";

export const allRules: readonly Rule[] = [
  manifestArrows,
  importArrows,
  projectReferences,
  noCycles,
  platformNeutral,
  errorCodes,
  fileSize,
  functionSize,
  openingComment,
  syntax,
  places,
  documented,
  links,
  firstScreen,
  translations,
  manifests,
  usedDependencies,
  wording,
  plainEnglish,
  namedTests,
];
