// The entry point for calling a replicated state from another application. It also works in
// browsers.

export * from "./state.ts";
export * from "@quorate/client";
export { traceWith } from "@quorate/state";
