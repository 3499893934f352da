// Runs the jobs of `setInterval` on one instance.

export * from "@quorate/locks/interval";
