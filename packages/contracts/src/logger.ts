// The port for the log of an application.

/** The part of pino's interface that Quorate uses. An error is in the field `err`. */
export type Logger = {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
};
