// The mark and the name, as in the header of the site.

import { markUrl } from "../mark.ts";

export function Brand() {
  return (
    <b class="brand">
      <img src={markUrl()} alt="" width="24" height="24" />
      Quorate
    </b>
  );
}
