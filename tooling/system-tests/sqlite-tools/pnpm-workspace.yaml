# The test links the folder `quorate` to the packages of the workspace.
overrides:
  better-sqlite3: link:quorate/better-sqlite3

# No tool needs its install script, and that of Prisma downloads a program.
ignoreScripts: true
