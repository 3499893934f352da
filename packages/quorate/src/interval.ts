// The guard that lets one node run each period of a job with its own timer.

export * from "@quorate/locks/interval";
