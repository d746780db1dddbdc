#!/usr/bin/env bash
# Builds the two base images of deploy/Dockerfile from Debian's packages and the local JDK, for
# machines that cannot pull images:
#
#   localhost/balsa-base:local   a minimal Debian system
#   localhost/balsa-jdk:25       the same with a JDK 25
#
# Needs root, debootstrap and podman (Debian: apt install debootstrap podman buildah runc), and a
# JDK 25.
#
# SUITE    the Debian release (default: bookworm)
# MIRROR   the Debian mirror for debootstrap
# PODMAN   the podman command, such as "podman --runtime runc" (default: podman)
set -euo pipefail
# shellcheck source=scripts/jdk.sh
. "$(dirname "${BASH_SOURCE[0]}")/../scripts/jdk.sh"

suite=${SUITE:-bookworm}
mirror=${MIRROR:-http://deb.debian.org/debian}
read -r -a podman <<<"${PODMAN:-podman}"
base=localhost/balsa-base:local
with_jdk=localhost/balsa-jdk:25

fail() {
  printf 'base-image.sh: %s\n' "$1" >&2
  exit 1
}

for tool in debootstrap "${podman[0]}" tar; do
  command -v "$tool" >/dev/null || fail "$tool is needed (Debian: apt install debootstrap podman)."
done
[ "$(id -u)" = 0 ] || fail 'debootstrap needs root.'
jdk=$(find_jdk)

work_dir=$(mktemp -d)
trap 'rm -rf "$work_dir"' EXIT

echo "Fetching Debian $suite …"
debootstrap --variant=minbase "$suite" "$work_dir/system" "$mirror" >"$work_dir/log" 2>&1 || {
  tail -20 "$work_dir/log" >&2
  fail 'debootstrap failed; see its output above.'
}
rm -rf "$work_dir"/system/var/cache/apt/archives/*.deb "$work_dir"/system/var/lib/apt/lists/* \
  "$work_dir"/system/usr/share/doc/* "$work_dir"/system/usr/share/man/* "$work_dir"/system/usr/share/locale/*
tar -C "$work_dir/system" --numeric-owner -c . | "${podman[@]}" import --quiet - "$base" >/dev/null
echo "built $base"

mkdir "$work_dir/jdk"
# Follows links: distributions keep parts of the JDK elsewhere, such as its certificates.
cp -RL --preserve=mode "$jdk" "$work_dir/jdk/jdk"
printf 'FROM %s\nCOPY jdk /opt/jdk\nENV JAVA_HOME=/opt/jdk\n' "$base" >"$work_dir/jdk/Dockerfile"
"${podman[@]}" build --quiet -t "$with_jdk" "$work_dir/jdk" >/dev/null
echo "built $with_jdk"
