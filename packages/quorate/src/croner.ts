// Runs the jobs of croner on one instance.

export * from "@quorate/locks/croner";
