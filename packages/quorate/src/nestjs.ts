// `@nestjs/schedule` integration, which ensures that each scheduled run of a method happens on only
// one node.

export * from "@quorate/locks/nestjs";
