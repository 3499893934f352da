// Describes an invalid value for an error message. Any option might have been given a secret by
// mistake, so the default is to describe a value without revealing it.

/** Cluster secrets, tokens and keys are all longer than this. */
const MAX_QUOTED_LENGTH = 40;
/** Long enough for a port number or a small count, but too short to be a secret. */
const MAX_NUMBER_LENGTH = 5;
const HOST_AND_PORT = /^(?:localhost|[\w-]{1,63}(?:\.[\w-]{1,63}){1,8}):\d{1,6}$/;

/** Describes a value's type and size. Only shows the value itself if it can't be a secret. */
export function describeValue(value: unknown): string {
  switch (typeof value) {
    case "string":
      if (value === "" || HOST_AND_PORT.test(value)) return JSON.stringify(value);
      return `a string of ${value.length} ${value.length === 1 ? "character" : "characters"}`;
    case "number":
    case "bigint": {
      const digits = String(value).replaceAll(/\D/g, "").length;
      return digits > MAX_NUMBER_LENGTH ? `a ${typeof value} with ${digits} digits` : String(value);
    }
    case "symbol":
      return "a symbol";
    case "function":
      return value.constructor.name.startsWith("Async") ? "an async function" : "a function";
    case "object":
      return value === null ? "null" : describeObject(value);
    default:
      return String(value);
  }
}

/**
 * Shows a number or a short, plain string, and describes anything else. Only use this for values
 * that aren't expected to be secret, such as an amount, a name or one of a fixed set of choices.
 */
export function quoteValue(value: unknown): string {
  if (typeof value === "number") return String(value);
  const isShort = typeof value === "string" && value.length <= MAX_QUOTED_LENGTH;
  const mayHaveCredentials = isShort && value.includes("@") && value.includes(":");
  return isShort && !mayHaveCredentials ? JSON.stringify(value) : describeValue(value);
}

/** Quotes an invalid address unless it has room for credentials, such as a query string. */
export function describeAddress(address: string): string {
  const isBare = /^(?:\w+:\/\/[\w.-]*(?::\d*)?|[\w.-]*:\d{1,6}|\/[a-z\d]{1,10})\/?$/.test(address);
  return isBare ? quoteValue(address) : describeValue(address);
}

/** Returns the name of an unknown property, unless it's too long to be a misspelled option. */
export function describeKey(key: string): string {
  return key.length <= MAX_QUOTED_LENGTH ? key : `(${describeValue(key)})`;
}

/**
 * Returns the path of a file that couldn't be read, as long as it looks like one. Otherwise it may
 * be the contents that were meant to go in the file.
 */
export function describePath(path: string): string {
  const isFileName = path.length <= 1024 && /^[^\n"{]*\.[a-z]{2,5}$/.test(path);
  return isFileName ? path : "the given path";
}

function describeObject(value: object): string {
  if (Array.isArray(value)) return `an array of length ${value.length}`;
  const name: unknown = typeof value.constructor === "function" && value.constructor.name;
  return typeof name === "string" && name !== "Object" ? `an object of type ${name}` : "an object";
}
