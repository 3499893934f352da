// Vite leaves dependencies out of server builds by default, but they're what we want to test.
export default { ssr: { noExternal: true } };
