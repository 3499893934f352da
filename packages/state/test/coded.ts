// Matches errors and rejections by their code and reason.

import { fullCodeOf } from "@quorate/contracts";
import { expect } from "vitest";

export function coded(fullCode: string): unknown {
  return expect.toSatisfy((error: unknown) => fullCodeOf(error) === fullCode, fullCode);
}
