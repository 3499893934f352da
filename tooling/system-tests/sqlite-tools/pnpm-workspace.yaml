# No tool needs its install script, and that of Prisma downloads a program.
ignoreScripts: true
