// The entry point `@quorate/cli/descriptors`. It is separate, because a program calls the function
// before it loads the rest of the command line.

export { inheritedDescriptors } from "./lock/descriptors.ts";
