// Entry point for the browser bundle.
import { connect } from "quorate/client";

globalThis.client = connect({ endpoints: [globalThis.location.origin] });
