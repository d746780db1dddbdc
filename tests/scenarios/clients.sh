# shellcheck shell=bash
# Runs HostileClients.java and HostileStreams.java against members that scripts/cluster.sh has started:
# sourced by the scripts beside it, after cluster.sh.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=../../scripts/jdk.sh
. "$here/../../scripts/jdk.sh"

# Compiles the clients once, into the folder of the script.
prepare_clients() {
  jdk=$(find_jdk)
  "$jdk/bin/javac" -d "$folder/clients" "$here"/Hostile*.java 9>&-
}

# Lets clients loose on a member: clients ID WHAT [seconds=N] [clients=N]
clients() {
  local id=$1
  shift
  set -- "$jdk/bin/java" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$folder/clients" \
    HostileClients "${client_ports[$id]}" "$@"
  # In the background they take the place of the shell, whose process id the caller knows.
  if [ "$BASH_SUBSHELL" -gt 0 ]; then exec "$@" 9>&-; else "$@" 9>&-; fi
}

# The number behind a word of a report: number WORD TEXT
number() {
  sed -n "s/.*$1=\([0-9]*\).*/\1/p" <<<"$2" | tail -1
}
