#!/usr/bin/env bash
# Checks that the packages are reproducible and that each of them works.
#
#   deploy/packages/check.sh            # builds the last commit twice, which takes minutes
#   deploy/packages/check.sh DIRECTORY  # tests the packages in this directory without building
#
# The tarball is tested in a root file system with only a shell, the C library and a JDK 25, and the
# Debian package in one with only a shell and the C library. Then the Debian package is installed,
# removed and purged in an overlay of this machine's file system. In each, a member serves a write
# and a read, and exits on SIGTERM. Everything runs in temporary namespaces.
#
# Needs Linux with overlayfs, root, dpkg, and a JDK 25.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$here/../../scripts/jdk.sh"

fail() {
  printf 'FAIL   %s\n' "$1" >&2
  exit 1
}

ok() {
  printf 'ok     %s\n' "$1"
}

build() {
  git clone --quiet --no-hardlinks "$here/../.." "$1"
  (cd "$1" && mvn -B -ntp -q -Ppackages package -Dmaven.test.skip -DskipChecks \
    -pl deploy/packages -am)
}

# An empty file system with a shell and the libraries that Java needs: a JDK brings the rest.
make_root() {
  mkdir -p "$1"/{bin,dev,proc,tmp,var/lib}
  cp "$(readlink -f /bin/sh)" "$1/bin/sh"
  local library
  for library in $(ldd /bin/sh "$jdk"/lib/*.so "$jdk/lib/server/libjvm.so" \
    | grep -o '/lib[^ ]*/\(ld-linux\|libc\|libm\|libdl\|libpthread\|librt\)[-.][^ ]*' | sort -u); do
    mkdir -p "$1${library%/*}"
    cp -L "$library" "$1$library"
  done
  mount_devices "$1"
}

mount_devices() {
  mount -t proc proc "$1/proc"
  local device
  for device in null random urandom; do
    touch "$1/dev/$device"
    mount --bind "/dev/$device" "$1/dev/$device"
  done
}

# Runs a command that must print this and nothing else: expect TEXT COMMAND...
expect() {
  local output
  output=$("${@:2}" 2>&1) || true
  [ "$output" = "$1" ] || fail "expected '$1', got: $output"
}

# Starts a member, writes, reads, and stops it: try_member ROOT USER BALSA SERVE-OPTION...
try_member() {
  local root=$1 user=$2 balsa=$3
  shift 3
  local run=(env -i ${JAVA:+"JAVA_HOME=$JAVA"} PATH=/usr/sbin:/usr/bin:/bin chroot --userspec="$user" "$root" "$balsa")
  "${run[@]}" --version
  "${run[@]}" serve "$@" >"$root/tmp/log" 2>&1 &
  local member=$!
  until grep -q 'clients at' "$root/tmp/log"; do
    if ! kill -0 "$member" 2>/dev/null || [ "$SECONDS" -gt 600 ]; then
      cat "$root/tmp/log" >&2
      fail 'the member did not start; see its log above'
    fi
    sleep 0.2
  done
  expect 'ok, revision 2' "${run[@]}" put --timeout 60s greeting hello
  expect hello "${run[@]}" get --timeout 60s greeting
  kill -TERM "$member"
  wait "$member" || fail "the member exited with $?"
}

try_tarball() {
  local root=$1/tarball
  make_root "$root"
  mkdir "$root/jdk"
  mount --bind "$jdk" "$root/jdk"
  tar -C "$root" -xzf "$2"
  local home
  home=$(cd "$root" && echo balsa-*)
  JAVA=/jdk try_member "$root" 0:0 "/$home/bin/balsa" --config "/$home/config.toml.example" \
    --data-dir /var/lib/balsa
  ok 'the tarball works with nothing but a JDK'
}

try_unpacked() {
  local root=$1/unpacked
  make_root "$root"
  dpkg-deb -x "$2" "$root"
  install -d -m 700 -o 10001 -g 10001 "$root/var/lib/balsa"
  chmod 1777 "$root/tmp"
  try_member "$root" 10001:10001 /opt/balsa/bin/balsa --config /etc/balsa/config.toml \
    --data-dir /var/lib/balsa
  ok 'the Debian package works with nothing but the C library and a shell'
}

try_installed() {
  local root=$1/system
  mkdir "$root" "$1/upper" "$1/work"
  mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$root"
  mount_devices "$root"
  cp "$2" "$root/balsa.deb"
  chroot "$root" dpkg --install /balsa.deb
  [ -L "$root/etc/systemd/system/multi-user.target.wants/balsa.service" ] \
    || fail 'the service is not enabled'
  [ "$(chroot "$root" stat -c '%U %a' /var/lib/balsa)" = 'balsa 700' ] \
    || fail 'others can read the data'
  [ -s "$root/opt/balsa/lib/serve.aot" ] || fail 'the installation built no AOT cache'
  try_member "$root" balsa:balsa /usr/bin/balsa --config /etc/balsa/config.toml \
    --data-dir /var/lib/balsa
  chroot "$root" dpkg --remove balsa
  [ ! -e "$root/opt/balsa" ] || fail 'files remain in /opt/balsa'
  [ -e "$root/etc/balsa/config.toml" ] || fail 'the configuration is gone'
  [ -n "$(ls "$root/var/lib/balsa")" ] || fail 'the data is gone'
  chroot "$root" dpkg --purge balsa
  if [ -e "$root/etc/balsa" ] || [ -e "$root/var/lib/balsa" ]; then
    fail 'purge leaves files behind'
  fi
  ok 'the Debian package can be installed, removed and purged'
}

# Runs in its own namespaces, so no mount or process outlives it.
try_packages() {
  mount -t tmpfs tmpfs "$1"
  ip link set lo up
  jdk=$(find_jdk)
  try_tarball "$1" "$2"
  try_unpacked "$1" "$3"
  try_installed "$1" "$3"
}

if [ "${1:-}" = --in-namespaces ]; then
  try_packages "${@:2}"
  exit
fi

[ "$(id -u)" = 0 ] || fail 'this needs root'
# Maven writes the permissions of files into some of the jars.
umask 022
work_dir=$(mktemp -d)
trap 'rm -rf "$work_dir"' EXIT
packages=${1:-}
if [ -z "$packages" ]; then
  build "$work_dir/one"
  build "$work_dir/another/path"
  packages=$work_dir/one/deploy/packages/target/unchecked
  for package in "$packages"/balsa[-_]*.{tar.gz,deb}; do
    cmp "$package" "$work_dir/another/path/deploy/packages/target/unchecked/${package##*/}" \
      || fail "two builds of ${package##*/} differ"
    ok "two builds of ${package##*/} are the same"
  done
fi
mkdir "$work_dir/try"
unshare --mount --pid --net --fork --kill-child --mount-proc \
  bash "$here/check.sh" --in-namespaces "$work_dir/try" "$packages"/balsa-*.tar.gz "$packages"/balsa_*.deb
