// The interface that Quorate uses to write to the application's logger.

/**
 * The subset of pino's logger interface that Quorate uses. Errors are passed in the `err` field.
 */
export type Logger = {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
};
