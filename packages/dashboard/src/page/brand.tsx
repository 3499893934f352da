// The logo and product name, matching the website's header.

import type { JSX } from "preact";
import { markUrl } from "../mark.ts";

export function Brand(): JSX.Element {
  return (
    <b class="brand">
      <img src={markUrl()} alt="" width="24" height="24" />
      Quorate
    </b>
  );
}
