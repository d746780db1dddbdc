#!/usr/bin/env bash
# Runs gRPC's interoperability cases: grpc-go's client against grpc-java's test service on Balsa's client port.
#
#   tests/compatibility/grpc-interop/run.sh
#
# Needs Maven, which fetches the service, and Go 1.27 or newer, which fetches the cases. The cases for compressed
# responses do not apply, because the port compresses none. BALSA_LIB names the jars of another build.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../../.." && pwd -P)
# shellcheck source=scripts/cluster.sh
. "$root/scripts/cluster.sh"
# shellcheck source=scripts/jdk.sh
. "$root/scripts/jdk.sh"

members=1
begin
jdk=$(find_jdk)
lib=${BALSA_LIB:-$root/target/app/$(head -n 1 "$root/target/app/current")/lib}

step 'Fetch the service and the cases'
JAVA_HOME=$jdk mvn -q -B -N -f "$root/pom.xml" dependency:copy -Dartifact=io.grpc:grpc-interop-testing:1.79.0 \
  -DoutputDirectory="$work_dir/lib" 9>&-
(cd "$here" && go build -o "$work_dir/interop" .) 9>&-

step 'Run the cases'
"$jdk/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -cp "$lib/*:$work_dir/lib/*" \
  "$here/InteropServer.java" "${client_ports[1]}" <"$work_dir/lifeline" >"$work_dir/member-1.log" 2>&1 9>&- &
pids[1]=$!
await 'the server responds' responds 1 / 200 ''
for name in $("$work_dir/interop"); do
  if "$work_dir/interop" "$(client 1)" "$name" 9>&-; then ok "$name"; else fail "$name"; fi
done
