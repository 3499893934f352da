// A module for `quorate-simulate --builds`. It exports the present build under two names.
import { presentBuild } from "../../src/index.ts";

export const builds = [presentBuild, { ...presentBuild, name: "another" }];
