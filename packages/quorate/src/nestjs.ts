// Runs the jobs of `@nestjs/schedule` on one instance.

export * from "@quorate/locks/nestjs";
