// Croner integration, which ensures that each scheduled run of a job happens on only one node.

export * from "@quorate/locks/croner";
