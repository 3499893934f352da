// The syntax of a list of secrets. The command line and the TCP transport must agree on it, because
// operators pass the same file to both.

/** A variable or a file holds only a string, so commas and white space separate its secrets. */
export function splitSecrets(text: string): readonly string[] {
  return text.match(/[^\s,]+/g) ?? [];
}

/** Returns the encoding of a secret of 32 bytes, or undefined if the text is no such secret. */
export function encodingOfSecret(text: string): "hex" | "base64" | undefined {
  if (/^[\da-f]{64}$/i.test(text)) return "hex";
  return /^[\w+/-]{43}=?$/.test(text) ? "base64" : undefined;
}
