// Serves each English document as Markdown next to its page, such as `/guides/tables/state.md`.
import type { APIRoute } from "astro";
import { pageOf } from "../documents/pages.ts";
import { documentsByTopic, documentText } from "../documents/plain-text.ts";

type Props = { readonly path: string };

export function getStaticPaths(): { params: { page: string }; props: Props }[] {
  const paths = [...documentsByTopic().values()].flat();
  return paths.map((path) => ({ params: { page: pageOf(path) }, props: { path } }));
}

export const GET: APIRoute<Props> = ({ props, site }) => {
  return new Response(documentText(props.path, site));
};
