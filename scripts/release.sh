#!/usr/bin/env bash
# Builds the files of a release from the current commit, into target/release:
#
#   balsa-VERSION-linux-ARCH.tar.xz    the server and the CLI, with a Java runtime
#   balsa-VERSION.tar.gz               the same without one, for Linux or macOS with Java 25
#   balsa-kv_VERSION_ARCH.deb          the Debian package
#   balsa-VERSION-linux-ARCH.oci.tar   the container image
#   balsa-VERSION.tgz                  the Helm chart
#   balsa-VERSION-maven.zip            the jars, as a bundle for Maven Central
#   balsa-VERSION.cdx.json             the SBOM of the packages (CycloneDX)
#   SHA256SUMS
#
#   scripts/release.sh [VERSION]       by default that of pom.xml, without -SNAPSHOT
#
# SIGNING_KEY        a key of gpg, which then signs SHA256SUMS and each file of the bundle
# REPOSITORY_URL     the home of the project, for the POMs
# IMAGE_REPOSITORY   where the image will be, for the chart
#
# It builds in a clean clone, runs no tests, and publishes nothing. Two runs give the same bytes, except for
# signatures. deploy/packages/build.sh says what it needs.
set -euo pipefail
tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"
# shellcheck source=scripts/maven.sh
. "$tree/scripts/maven.sh"
JAVA_HOME=$(find_jdk)
export JAVA_HOME
# Maven writes the permissions of files into some of the jars.
umask 022

fail() {
  echo "release.sh: $1" >&2
  exit 2
}

# sign FILE
sign() {
  [ -z "${SIGNING_KEY:-}" ] || gpg --batch --yes --armor --local-user "$SIGNING_KEY" --detach-sign "$1"
}

clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT
git clone --quiet --no-hardlinks "$tree" "$clone"
cd "$clone"

snapshot=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
version=${1:-${snapshot%-SNAPSHOT}}
[[ $version =~ ^${snapshot%-SNAPSHOT}(-rc\.[0-9]+)?$ ]] || fail "pom.xml has version $snapshot, so this is not $version."
hash apt-get dpkg-deb jq xz || fail 'it needs Debian or Ubuntu, with the packages jq and xz-utils.'
sign LICENSE || fail "gpg cannot sign with the key $SIGNING_KEY."
git ls-files '*pom.xml' deploy/helm/balsa/Chart.yaml | xargs sed -i \
  "s|$snapshot|$version|; ${REPOSITORY_URL:+s|https://example.org/balsa|$REPOSITORY_URL|}"

echo "Building the jars of $version from commit $(git rev-parse --short HEAD) …" >&2
mkdir target
maven_with_progress target/maven.log deploy -Psbom -Dmaven.test.skip -DskipChecks -Dmaven.install.skip=true \
  -DaltDeploymentRepository="release::file://$clone/target/maven"

out=$tree/target/release
rm -rf "$out"
deploy/packages/build.sh deploy/packages/target/unchecked "$out"

echo 'Making the bundle for Maven Central …' >&2
cd target/maven
find . -name 'maven-metadata.xml*' -delete
jar_date=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' ../../pom.xml)
# Central wants javadoc for every jar, and accepts a placeholder for one that has no API of its own.
echo 'See the javadoc of balsa-raft, balsa-client and balsa-embedded.' >../README
for sources in io/balsa/*/*/*-sources.jar; do
  javadoc=${sources%-sources.jar}-javadoc.jar
  if [ ! -e "$javadoc" ]; then
    "$JAVA_HOME/bin/jar" --create --no-manifest --date "$jar_date" --file "$javadoc" -C .. README
    for hash in md5 sha1; do "${hash}sum" <"$javadoc" | cut -d ' ' -f 1 >"$javadoc.$hash"; done
  fi
done
find . -name '*.jar' -o -name '*.pom' | while read -r file; do sign "$file"; done
find io -type f | LC_ALL=C sort >../files
"$JAVA_HOME/bin/jar" --create --no-manifest --no-compress --date "$jar_date" --file "$out/balsa-$version-maven.zip" @../files

cd "$out"
LC_ALL=C sha256sum -- balsa* | LC_ALL=C sort -k 2 | tee SHA256SUMS
sign SHA256SUMS
