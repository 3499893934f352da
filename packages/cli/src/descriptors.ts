// The `@quorate/cli/descriptors` entry point. It's kept separate so that an application can call
// `inheritedDescriptors` before loading the rest of the CLI.

export { inheritedDescriptors } from "./lock/descriptors.ts";
