// The entry point of a bundle for browsers.
import { connect } from "quorate/client";

globalThis.client = connect({ endpoints: [globalThis.location.origin] });
