// The guard that lets one node run each due time of a job of Croner.

export * from "@quorate/locks/croner";
