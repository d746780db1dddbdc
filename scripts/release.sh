#!/usr/bin/env bash
# Builds the files of a release from the current commit, into target/release:
#
#   balsa-VERSION.tar.gz          the server and the CLI, for Linux or macOS with Java 25
#   balsa_VERSION_ARCH.deb        the same with a Java runtime and a systemd unit
#   balsa-VERSION-maven.tar.gz    the jars with sources, javadoc and POMs, as a Maven repository
#   balsa-VERSION.cdx.json        the SBOM of the packages (CycloneDX)
#   SHA256SUMS
#
#   scripts/release.sh [VERSION]    fails unless pom.xml has that version
#
# It builds in a clean clone, runs no tests, and publishes nothing.
set -euo pipefail
tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"
JAVA_HOME=$(find_jdk)
export JAVA_HOME

clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT
git clone --quiet --no-hardlinks "$tree" "$clone"
cd "$clone"

version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
if [ "${1:-$version}" != "$version" ]; then
  echo "release.sh: pom.xml has version $version, not $1. Set the version and commit it first." >&2
  exit 2
fi

mvn -B -ntp -q deploy -Ppackages -Dmaven.test.skip -Dmaven.install.skip=true \
  -pl '!tests/static-analysis' -DaltDeploymentRepository="release::file://$clone/target/maven"

out=$tree/target/release
rm -rf "$out"
mkdir -p "$out"
cp deploy/packages/target/balsa{-*.tar.gz,_*.deb,-*.cdx.json} "$out"
tar -czf "$out/balsa-$version-maven.tar.gz" -C target maven
cd "$out"
sha256sum -- balsa* | tee SHA256SUMS
