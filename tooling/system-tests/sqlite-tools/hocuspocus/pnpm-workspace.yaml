# The native module of better-sqlite3 is never loaded.
ignoreScripts: true
