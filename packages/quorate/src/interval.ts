// The guard that lets one instance run each period of a job with its own timer.

export * from "@quorate/locks/interval";
