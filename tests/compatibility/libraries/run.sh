#!/usr/bin/env bash
# Runs applications that use Balsa's published artifacts beside libraries with their own Netty, gRPC and protobuf.
#
#   JAVA17_HOME=/path/to/jdk-17 tests/compatibility/libraries/run.sh [PROFILE:JAVA ...]
#
# Each application is a profile of pom.xml. On Java 17, its members are processes; on Java 25, they share its JVM,
# and so do hosts of the Raft library.
# BALSA_REPOSITORY is a directory with artifacts that are already deployed (default: builds them).
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
tree=$(cd "$here/../../.." && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$here/../members.sh"
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"

[ $# -gt 0 ] || set -- jars:17 {spring-boot-3.5,spring-boot-4.1,jetcd,jraft}:{17,25} embedded:25 faults:17
version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$tree/pom.xml")
# Not the user's, which would keep this build of Balsa.
local_repository=$tree/target/libraries-repository

# The applications must see the published POMs, which differ from those in the source tree.
deploy() {
  (cd "$tree" && mvn -B -ntp -q deploy -DskipChecks -Dmaven.test.skip -Dmaven.{install,javadoc,source}.skip \
    -pl deploy/shaded-raft,integrations/bom,integrations/junit,integrations/spring -am \
    -DaltDeploymentRepository="libraries::file://$repository")
}

# run PROFILE 17|25
run() {
  local home=$JAVA17_HOME log=$work_dir/$1-$2.txt
  [ "$2" = 17 ] || home=$(find_jdk)
  if JAVA_HOME=$home mvn -B -ntp -f "$here/pom.xml" -P "$1" test -Dmaven.repo.local="$local_repository" \
    -Dbalsa.repository="file://$repository" -Dbalsa.version="$version" -Doutput="$work_dir/$1-$2" \
    -Dcertificates="$work_dir" >"$log" 2>&1; then
    ok "$1 on Java $2"
  else
    fail "$1 on Java $2: $(grep -m 5 '^\[ERROR' "$log")"
  fi
}

if ! grep -q '^JAVA_VERSION="17' "${JAVA17_HOME:-}/release" 2>/dev/null; then
  printf '%s: set JAVA17_HOME to a JDK 17\n' "${0##*/}" >&2
  exit 2
fi

begin_checks
repository=${BALSA_REPOSITORY:-$work_dir/repository}
[ -n "${BALSA_REPOSITORY-}" ] || deploy
rm -rf "$local_repository/io/balsa"
make_certificate
openssl ec -in "$work_dir/member-key.pem" -out "$work_dir/sec1-key.pem" 2>/dev/null

step 'Run the applications'
for each in "$@"; do
  run "${each%:*}" "${each#*:}"
done
