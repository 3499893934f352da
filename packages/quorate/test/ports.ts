// The demo's search for free ports. It is imported by path, because the demo depends on this
// package, and the workspace allows no cycle.

export { findFreePorts } from "../../../apps/demo/src/ports.ts";
