#!/usr/bin/env bash
# Checks that a release is reproducible and that each of its files works.
#
#   deploy/packages/check.sh            # builds the last commit twice, the second time with signatures
#   deploy/packages/check.sh DIRECTORY  # tests the release in this directory without building
#
# The tarballs are tested in a root file system with only a shell and the C library, one of them with a JDK 25,
# and the image in its own. The Debian package is installed, removed and purged in an overlay of this machine's
# file system. In each, a member serves a write and a read, and exits on SIGTERM. Everything runs in temporary
# namespaces.
#
# Needs Linux with overlayfs, root, gpg, unzip, and what build.sh needs.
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
  "$1/scripts/release.sh"
}

# check_signed DIRECTORY SIGNED_DIRECTORY: the two releases differ only in their signatures.
check_signed() {
  local file
  gpg --quiet --verify "$2/SHA256SUMS.asc" "$2/SHA256SUMS" 2>/dev/null || fail 'SHA256SUMS is not signed'
  unzip -q "$1"/*-maven.zip -d "$work_dir/unsigned"
  unzip -q "$2"/*-maven.zip -d "$work_dir/signed"
  while read -r file; do
    gpg --quiet --verify "$file.asc" "$file" 2>/dev/null || fail "${file##*/} is not signed"
  done < <(find "$work_dir/signed" -name '*.jar' -o -name '*.pom')
  ok 'the checksums and the jars are signed'
  diff --recursive --brief --exclude '*.asc' "$work_dir"/{unsigned,signed} || fail 'two builds of the jars differ'
  diff --brief --exclude 'SHA256SUMS*' --exclude '*-maven.zip' "$1" "$2" || fail 'two builds of the packages differ'
  ok 'two builds are the same'
}

# check_bundle ZIP: https://central.sonatype.org/publish/requirements/
check_bundle() {
  local pom element file files
  unzip -q "$1" -d "$work_dir/bundle"
  for pom in "$work_dir"/bundle/io/balsa/*/*/*.pom; do
    for element in name description; do
      grep -q "^  <$element>" "$pom" || fail "${pom##*/} has no $element"
    done
    for element in url licenses developers scm; do
      grep -qE "^  <$element[ >]|<parent>" "$pom" || fail "${pom##*/} has no $element"
    done
    ! grep -q SNAPSHOT "$pom" || fail "${pom##*/} depends on a snapshot"
    files=("$pom")
    grep -q '<packaging>pom' "$pom" || files+=("${pom%.pom}"{,-sources,-javadoc}.jar)
    for file in "${files[@]}"; do
      [ -s "$file" ] && [ -s "$file.md5" ] && [ -s "$file.sha1" ] || fail "${file##*/} or its checksums are missing"
    done
  done
  ok 'the jars have what Maven Central requires'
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

# Starts a member, writes, reads, and stops it: [PROBE=HEALTH-CHECK] try_member ROOT USER BALSA SERVE-OPTION...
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
  [ -z "${PROBE:-}" ] || chroot --userspec="$user" "$root" "$PROBE" || fail "$PROBE finds the member unhealthy"
  kill -TERM "$member"
  wait "$member" || fail "the member exited with $?"
  [ -z "${PROBE:-}" ] || ! chroot "$root" "$PROBE" 2>/dev/null || fail "$PROBE succeeds without a member"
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

try_tarball_with_runtime() {
  local root=$1/runtime home
  make_root "$root"
  tar -C "$root" -xJf "$2"
  home=$(cd "$root" && echo balsa-*)
  ! compgen -G "$root/$home/lib/*testkit*" || fail 'the tarball has the simulator'
  grep -q '^io.netty:netty-common:.*Apache-2.0' "$root/$home/THIRD-PARTY.txt" || fail 'the licenses are missing'
  [ "$("$root/$home/java/bin/keytool" -list -cacerts 2>/dev/null </dev/null | grep -c '^mozilla-.*trustedCertEntry')" -gt 100 ] ||
    fail "the runtime does not trust Mozilla's authorities"
  install -d -m 700 -o 10001 -g 10001 "$root/var/lib/balsa"
  chmod 1777 "$root/tmp"
  try_member "$root" 10001:10001 "/$home/bin/balsa" --config "/$home/config.toml.example" --data-dir /var/lib/balsa
  ok "the tarball of $(($(stat -c %s "$2") / 1000000)) MB works with nothing but the C library and a shell"
}

try_image() {
  local root=$1/image blobs=$1/layout/blobs/sha256 layer
  mkdir "$root" "$1/layout"
  tar -C "$1/layout" -xf "$2"
  for layer in $(jq -r '.layers[].digest[7:]' "$blobs/$(jq -r '.manifests[0].digest[7:]' "$1/layout/index.json")"); do
    tar -C "$root" --numeric-owner -xzf "$blobs/$layer"
  done
  mount_devices "$root"
  PROBE=/opt/balsa/bin/healthy try_member "$root" 10001:10001 /opt/balsa/bin/balsa --data-dir /var/lib/balsa --set cluster.bootstrap=true
  chroot "$root" /opt/balsa/bin/etcd --version | grep 'etcd Version' || fail 'the image has no command etcd'
  ok 'the image works'
}

# overlay_system DIRECTORY: mounts a writable copy of this system on DIRECTORY/root.
overlay_system() {
  mkdir -p "$1"/{root,upper,work}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
  mount_devices "$1/root"
}

try_installed() {
  local root=$1/system/root
  overlay_system "$1/system"
  cp "$2" "$root/balsa.deb"
  chroot "$root" dpkg --install /balsa.deb
  [ -L "$root/etc/systemd/system/multi-user.target.wants/balsa.service" ] \
    || fail 'the service is not enabled'
  [ "$(chroot "$root" stat -c '%U %a' /var/lib/balsa)" = 'balsa 700' ] \
    || fail 'others can read the data'
  [ -s "$root/opt/balsa/lib/serve.aot" ] || fail 'the installation built no AOT cache'
  try_member "$root" balsa:balsa /usr/bin/balsa --config /etc/balsa/config.toml
  chroot "$root" dpkg --remove balsa-kv
  [ ! -e "$root/opt/balsa" ] || fail 'files remain in /opt/balsa'
  [ -e "$root/etc/balsa/config.toml" ] || fail 'the configuration is gone'
  [ -n "$(ls "$root/var/lib/balsa")" ] || fail 'the data is gone'
  chroot "$root" dpkg --purge balsa-kv
  if [ -e "$root/etc/balsa" ] || [ -e "$root/var/lib/balsa" ]; then
    fail 'purge leaves files behind'
  fi
  ok 'the Debian package can be installed, removed and purged'
}

# The package of 0.1.0 has the name of Debian's e-mail client, and its purge deletes the data.
try_replacement() {
  local root=$1/replaced/root file
  overlay_system "$1/replaced"
  dpkg-deb --raw-extract "$2" "$root/old"
  cp "$2" "$root/new.deb"
  rm "$root"/old/DEBIAN/{preinst,md5sums}
  mv "$root"/old/usr/share/doc/{balsa-kv,balsa}
  for file in control postinst postrm prerm; do
    git -C "$(dirname "${BASH_SOURCE[0]}")" show "3e5a2e0a7:deploy/packages/debian/$file" |
      sed "s/@version@/0.1.0/; s/@architecture@/all/; s/@size@/1/; /bin.train ||/d" >"$root/old/DEBIAN/$file"
  done
  dpkg-deb -Znone --build "$root/old" "$root/old.deb"
  chroot "$root" dpkg --install /old.deb
  echo kept >"$root/var/lib/balsa/data"
  echo '# kept' >>"$root/etc/balsa/config.toml"

  chroot "$root" apt-get install --yes /new.deb </dev/null
  chroot "$root" dpkg --purge balsa
  [ -s "$root/var/lib/balsa/data" ] || fail 'the purge of the old package has deleted the data'
  grep -q '^# kept' "$root/etc/balsa/config.toml" || fail 'the configuration is gone'
  chroot "$root" id balsa || fail 'the user is gone'
  [ -L "$root/etc/systemd/system/multi-user.target.wants/balsa.service" ] || fail 'the service is not enabled'
  [ -x "$root/opt/balsa/bin/balsa" ] || fail 'the command is gone'
  ok 'the Debian package replaces that of 0.1.0, whose purge then deletes nothing'
}

# Runs in its own namespaces, so no mount or process outlives it.
try_packages() {
  mount -t tmpfs tmpfs "$1"
  ip link set lo up
  jdk=$(find_jdk)
  try_tarball "$1" "$2"/balsa-*.tar.gz
  try_tarball_with_runtime "$1" "$2"/balsa-*.tar.xz
  try_image "$1" "$2"/balsa-*.oci.tar
  try_installed "$1" "$2"/balsa-kv_*.deb
  try_replacement "$1" "$2"/balsa-kv_*.deb
}

if [ "${1:-}" = --in-namespaces ]; then
  try_packages "${@:2}"
  exit
fi

[ "$(id -u)" = 0 ] || fail 'this needs root'
umask 022
work_dir=$(mktemp -d)
trap 'rm -rf "$work_dir"' EXIT
packages=${1:-}
if [ -z "$packages" ]; then
  export GNUPGHOME=$work_dir/gnupg
  trap 'gpgconf --kill gpg-agent; rm -rf "$work_dir"' EXIT
  mkdir -m 700 "$GNUPGHOME"
  gpg --quiet --batch --passphrase '' --quick-generate-key test@example.org ed25519
  build "$work_dir/one"
  SIGNING_KEY=test@example.org build "$work_dir/another/path"
  packages=$work_dir/one/target/release
  check_signed "$packages" "$work_dir/another/path/target/release"
fi

(cd "$packages" && sha256sum --check --quiet SHA256SUMS) || fail 'a checksum is wrong'
check_bundle "$packages"/balsa-*-maven.zip
mkdir "$work_dir/try"
unshare --mount --pid --net --fork --kill-child --mount-proc \
  bash "$here/check.sh" --in-namespaces "$work_dir/try" "$packages"
