# No package needs its install script.
ignoreScripts: true
