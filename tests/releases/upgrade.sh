#!/usr/bin/env bash
# Builds the last release and the current commit, and runs UpgradeIT and LibraryUpgradeIT with the two.
#
#   tests/releases/upgrade.sh [MAVEN_OPTION ...]
#
# The release is the newest one with a tag, or else 0.1.0, which is commit 3e5a2e0a7. The current
# commit gets a cluster version that only this test has, and a request that needs it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
builds=$PWD/target/upgrade
# shellcheck source=scripts/jdk.sh
JAVA_HOME=$(. scripts/jdk.sh && find_jdk)
export JAVA_HOME

# edit CLASS SED_SCRIPT: fails unless that changes the class.
edit() {
  local file
  file=$(git ls-files "*/src/main/*/$1.java")
  sed -E -i.before "$2" "$file"
  ! cmp -s "$file" "$file.before" || { echo "upgrade.sh: $1 has changed; adapt the script." >&2 && exit 1; }
}

add_next_version() {
  local type=io.balsa.server.kernel.store.ClusterVersion
  edit DataDirectory 's/( int VERSION = [0-9]+);/\1 + 1;/'
  edit AdminService "s/^public final class AdminService .*/& public static volatile $type version;/"
  edit AdminService 's/_ -> rotateTokenKey\(\)/_ -> Request.of(_ -> version.reach(io.balsa.kv.store.KvStore.VERSION)).map(_ -> RotateTokenKeyResponse.getDefaultInstance())/'
  edit Wiring "s/var version = new ClusterVersion.*/& io.balsa.server.api.admin.AdminService.version = version;/"
}

# build COMMIT CHANGE: prints the launcher. An earlier run may have built it.
build() {
  local home=$builds/$1-$2 source=$builds/source
  if [ ! -e "$home" ]; then
    rm -rf "$source"
    git clone --quiet --no-checkout . "$source"
    (
      cd "$source"
      git checkout --quiet "$1"
      [ "$2" = unchanged ] || "$2"
      mvn -B -ntp -q package -Dmaven.test.skip -DskipChecks -pl deploy/packages -am
      mkdir unpacked
      tar -xzf deploy/packages/target/unchecked/balsa-*.tar.gz -C unpacked --strip-components 1
    ) >&2
    mv "$source/unpacked" "$home"
  fi
  echo "$home/bin/balsa"
}

shopt -s inherit_errexit
tag=$(git tag --list --merged HEAD --no-contains HEAD --sort=version:refname 'v*' | sed /-/d | tail -1)
release=$(git rev-parse "${tag:-3e5a2e0a7}^{commit}")
echo "From ${tag:-0.1.0}, commit $release"
old=$(build "$release" unchanged)
new=$(build "$(git rev-parse HEAD)" add_next_version)
exec mvn -B -ntp test -DskipChecks -pl tests/scenarios -am -DexcludedGroups=none -Dtest='*UpgradeIT' \
  -Dsurefire.failIfNoSpecifiedTests=false -Dupgrade.from="$old" -Dupgrade.to="$new" "$@"
