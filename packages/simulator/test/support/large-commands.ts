// A register workload for stalls that only affect large messages.
import { type RegisterOptions, registers } from "../../src/index.ts";

/** Pads the command for each operation to the given size, which doesn't change its meaning. */
export function paddedRegisters(
  bytesOf = mixedSizes,
  options: RegisterOptions = {},
): ReturnType<typeof registers> {
  const { stateMachine, workload } = registers(options);
  return {
    stateMachine,
    workload: (context) => {
      const operation = workload(context);
      if (!("command" in operation)) return operation;
      const sizeBytes = Math.max(bytesOf(context.operation), operation.command.byteLength);
      const command = new Uint8Array(sizeBytes).fill(" ".charCodeAt(0));
      command.set(operation.command);
      return { ...operation, command };
    },
  };
}

/** Clients forward every other operation, so this makes half of each kind large. */
function mixedSizes(operation: number): number {
  return operation % 4 < 2 ? 4000 : 0;
}
