// Bundles the dependencies too.
export default { ssr: { noExternal: true } };
