// The entry point for calling a replicated state from another application. It also works in
// browsers.

export * from "@quorate/client";
export { traceWith } from "@quorate/state";
export * from "./state.ts";
