# Their install scripts put the program for this platform in place.
allowBuilds:
  bun: true
  deno: true

# verdaccio names this version by a tag, which mirrors may lack.
overrides:
  node-fetch: 2.7.0
