#!/usr/bin/env bash
# Makes the packages of this machine's architecture from what Maven has built:
#
#   mvn package -Psbom -Dmaven.test.skip -pl deploy/packages -am
#   deploy/packages/build.sh deploy/packages/target DIRECTORY
#
# The same input, JDK and versions of Debian's packages give the same bytes. It needs Debian or Ubuntu with
# current package lists, jq, xz and a JDK 25, but neither root nor a container engine.
set -euo pipefail
[ $# = 2 ] || { sed -n '2,8s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
deploy=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$deploy/../scripts/jdk.sh"
jdk=$(find_jdk)
hash apt-get dpkg-deb jq xz
built=$(realpath "$1")
mkdir -p "$2"
out=$(realpath "$2")

sbom=$(echo "$built"/balsa-*.cdx.json)
version=$(jq -r .metadata.component.version "$sbom")
name=balsa-$version
architecture=$(dpkg --print-architecture)
timestamp=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' "$deploy/../pom.xml")
SOURCE_DATE_EPOCH=$(date --date "$timestamp" +%s)
export SOURCE_DATE_EPOCH LC_ALL=C
umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# archive DIRECTORY [OPTION ...] NAME ...: prints a tar file that depends only on names, content and modes.
archive() {
  tar --create --format gnu --sort name --mtime "@$SOURCE_DATE_EPOCH" --owner 0 --group 0 --numeric-owner --directory "$@"
}

# download PACKAGE ...
download() {
  apt-get download -qq -o APT::Sandbox::User="$(id -un)" "$@"
}

# Each library with its licenses, and then the text of each license. A library without one is an error.
third_party_licenses() {
  jq -r '
    [.components[] | select(.group != "io.balsa")] | sort_by(.group, .name) as $libraries
    | "Balsa includes these libraries. Their own notices are in their jars, and those of a Java runtime in java/legal.\n",
      ($libraries[] | "\(.group):\(.name):\(.version): " + (
        [.licenses[]? | .expression // .license.id // "\(.license.name) (\(.license.url))"]
        | if length == 0 then error("a library has no license") else join(", ") end)),
      ([$libraries[].licenses[].license | select(.text)] | unique_by(.id)[]
        | "\n---- \(.id) ----\n\n\(.text.content | @base64d)")' "$sbom"
}

make_tarballs() {
  tar --extract --no-same-owner --file "$built/$name.tar.gz"
  third_party_licenses >"$name/THIRD-PARTY.txt"
  archive . "$name" | gzip --no-name >"$out/$name.tar.gz"
  jq 'del(.components[].licenses[]?.license.text, .metadata.component.licenses[]?.license.text)' "$sbom" >"$out/$name.cdx.json"

  "$jdk/bin/jlink" "@$deploy/packages/jlink.options" --output "$name/java"
  # A JDK that is installed as a package trusts what this machine trusts, perhaps a private CA.
  download ca-certificates
  dpkg-deb --extract ca-certificates_*.deb authorities
  chmod -R u+w "$name/java"
  cat authorities/usr/share/ca-certificates/mozilla/*.crt |
    "$jdk/bin/java" "$deploy/packages/TrustStore.java" "$name/java/lib/security/cacerts"
  case $architecture in
    amd64) rm "$name"/lib/*-linux-aarch_64.jar ;;
    arm64) rm "$name"/lib/*-linux-x86_64.jar ;;
  esac
  archive . "$name" | xz --threads 2 >"$out/$name-linux-$architecture.tar.xz"
}

# install_into ROOT
install_into() {
  mkdir -p "$1/opt/balsa"
  cp -a "$name"/{bin,java,lib} "$1/opt/balsa"
  install -D -m 644 -t "$1/usr/share/doc/balsa" "$name/THIRD-PARTY.txt"
  install -m 644 "$name/LICENSE" "$1/usr/share/doc/balsa/copyright"
}

make_debian_package() {
  install_into debian
  mv debian/usr/share/doc/{balsa,balsa-kv}
  install -D -m 644 "$name/config.toml.example" debian/etc/balsa/config.toml
  # As in the unit, so that `balsa restore --config` writes where the service reads.
  sed -i 's|^# data_dir =$|data_dir = "/var/lib/balsa"|' debian/etc/balsa/config.toml
  install -D -m 644 "$deploy/systemd/balsa.default" debian/etc/default/balsa
  install -D -m 644 -t debian/usr/lib/systemd/system "$deploy/systemd/balsa.service"
  mkdir debian/usr/bin
  ln -s /opt/balsa/bin/balsa debian/usr/bin/balsa
  install -D -t debian/DEBIAN "$deploy"/packages/debian/{preinst,postinst,postrm,prerm}
  printf '%s\n' /etc/balsa/config.toml /etc/default/balsa >debian/DEBIAN/conffiles
  (cd debian && find opt usr -type f | sort | xargs md5sum >DEBIAN/md5sums)
  # In Debian's order, a version with a tilde precedes the release. The size includes the caches of `train`.
  sed "s/@version@/${version/-/\~}/; s/@architecture@/$architecture/
    s/@size@/$(find debian/opt -type f -printf '%s\n' | awk '{ sum += $1 } END { print int(sum / 1024) + 180 * 1024 }')/" \
    "$deploy/packages/debian/control" >debian/DEBIAN/control
  find debian -exec touch --no-dereference --date "@$SOURCE_DATE_EPOCH" {} +
  dpkg-deb --root-owner-group -Zxz --build debian "$out/balsa-kv_${version}_$architecture.deb" >/dev/null
}

# Shells, and the libraries that RocksDB and a distribution's JDK need. Scanners for vulnerabilities read status.d.
make_base() {
  local package directory tool
  mkdir -p downloads base/var/lib/dpkg/status.d
  (cd downloads && download base-files bash busybox libc-bin libc6 libcrypt1 libgcc-s1 libstdc++6 libtinfo6 zlib1g)
  for directory in bin lib lib64 sbin; do
    mkdir -p "base/usr/$directory" && ln -s "usr/$directory" "base/$directory"
  done
  for package in downloads/*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar --extract --preserve-permissions --keep-directory-symlink --no-same-owner --directory base \
      --exclude=./usr/share/{info,locale,man} --exclude './usr/lib/*/gconv'
    dpkg-deb --field "$package" >"base/var/lib/dpkg/status.d/$(dpkg-deb --field "$package" Package)"
  done
  for tool in $(base/bin/busybox --list); do
    [ -e "base/bin/$tool" ] || ln -s busybox "base/bin/$tool"
  done
  printf '%s\n' root:x:0:0::/root:/bin/sh balsa:x:10001:10001::/var/lib/balsa:/bin/sh >base/etc/passwd
  printf '%s\n' root:x:0: balsa:x:10001: >base/etc/group
}

# blob MEDIA_TYPE: stores standard input in the image, and prints its descriptor.
blob() {
  local digest
  digest=$(tee blob | sha256sum | cut -d ' ' -f 1)
  jq -n --arg type "application/vnd.oci.image.$1" --arg digest "sha256:$digest" --argjson size "$(stat -c %s blob)" \
    '{mediaType: $type, $digest, $size}'
  mv blob "image/blobs/sha256/$digest"
}

# layer DIRECTORY [OPTION ...] NAME ...
layer() {
  archive "$@" >layer.tar
  sha256sum layer.tar | jq -R '"sha256:" + .[:64]' >>diff_ids
  gzip --no-name <layer.tar | blob layer.v1.tar+gzip >>layers
}

# https://github.com/opencontainers/image-spec/blob/v1.1.0/image-layout.md
make_image() {
  mkdir -p image/blobs/sha256 volume/var/lib/balsa
  make_base
  install_into application
  install "$deploy/image/healthy" application/opt/balsa/bin
  # Manifests that were written for etcd's image, such as kubeadm's, run the command `etcd`.
  ln -s balsa application/opt/balsa/bin/etcd
  layer base .
  # A new volume inherits the owner of its directory.
  layer volume --owner 10001 --group 10001 var/lib/balsa
  layer application opt usr

  jq --arg architecture "$architecture" --arg created "$timestamp" --arg version "$version" --slurpfile diff_ids diff_ids '
    {$created, $architecture, os: "linux", rootfs: {type: "layers", $diff_ids}, history: ($diff_ids | map({$created})),
     config: (. + {Labels: {"org.opencontainers.image.version": $version, "org.opencontainers.image.licenses": "Apache-2.0"}})}' \
    "$deploy/image/config.json" | blob config.v1+json >config
  jq --slurpfile layers layers '{schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", config: ., $layers}' \
    config | blob manifest.v1+json >manifest
  jq '{schemaVersion: 2, manifests: [. + {annotations: {
    "org.opencontainers.image.ref.name": "localhost/balsa:untrained", "io.containerd.image.name": "localhost/balsa:untrained"}}]}' \
    manifest >image/index.json
  echo '{"imageLayoutVersion": "1.0.0"}' >image/oci-layout
  archive image blobs index.json oci-layout >"$out/$name-linux-$architecture.oci.tar"
}

# IMAGE_REPOSITORY is where the image of this version will be published.
make_chart() {
  mkdir chart
  cp -R --no-preserve mode "$deploy/helm/balsa" chart
  [ -z "${IMAGE_REPOSITORY:-}" ] ||
    sed -i "s|^  repository: balsa$|  repository: $IMAGE_REPOSITORY|; s|^  tag: local$|  tag: \"$version\"|" chart/balsa/values.yaml
  archive chart balsa | gzip --no-name >"$out/$name.tgz"
}

echo 'Making the tarballs …' >&2
make_tarballs
echo 'Making the Debian package …' >&2
make_debian_package
echo 'Making the image and the chart …' >&2
make_image
make_chart
