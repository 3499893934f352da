// Formats sizes for messages and command output.

const UNITS = ["KiB", "MiB", "GiB", "TiB"];

/** Formats a size in the largest unit that fits, such as "512 bytes" or "5.0 GiB". */
export function bytesText(bytes: number): string {
  let text = bytes === 1 ? "1 byte" : `${bytes} bytes`;
  let amount = bytes;
  for (const unit of UNITS) {
    // Compare the rounded amount, so that we never print "1024.0 KiB".
    if (Number(amount.toFixed(1)) < 1024) break;
    amount /= 1024;
    text = `${amount.toFixed(1)} ${unit}`;
  }
  return text;
}
