// Calls a replicated state from another program. This entry point also runs in browsers.

export * from "@quorate/client";
export { traceWith } from "@quorate/state";
export * from "./state.ts";
