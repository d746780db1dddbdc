# shellcheck shell=bash
# Installs what tests and linters need. Sourced by scripts that run in the root of the source tree.

tools=$PWD/target/tools
kubernetes=1.34.3

# provide NEED ...: installs those that are missing, and sets PATH and the *_HOME variables. Fails if that is impossible.
provide() {
  local need
  for need in "$@"; do
    case $need in
      root) [ "$(id -u)" = 0 ] ;;
      chromium | conntrack | containerd | debootstrap | dpkg | faketime | gpg | haproxy | iptables | jq | openssl | patroni | podman | runc | catatonit | shellcheck | unzip)
        from_debian "$need" "$need" ;;
      training) ./balsa train ;;
      age-keygen) from_debian age-keygen age ;;
      cni) from_debian /usr/lib/cni/bridge containernetworking-plugins ;;
      etcd) from_debian etcd etcd-server ;;
      etcdctl) from_debian etcdctl etcd-client ;;
      ip) from_debian ip iproute2 ;;
      mkfs) from_debian mkfs.ext4 e2fsprogs ;;
      nft) from_debian nft nftables ;;
      postgres) from_debian '/usr/lib/postgresql/*/bin/postgres' postgresql ;;
      promtool) from_debian promtool prometheus ;;
      xz) from_debian xz xz-utils ;;
      python) python3 -c 'import ensurepip' 2>/dev/null || apt_install python3-venv ;;
      go) from_conda go go-nocgo=1.27 ;;
      clang-tidy) from_conda clang-tidy-22 clang-tools=22 clang=22 ;;
      npm) from_conda npm nodejs=26 ;;
      weed) from_conda weed seaweedfs=4.18 ;;
      kubernetes) from_conda kube-apiserver kubernetes-{server,node,client}=$kubernetes ;;
      helm) from_conda helm kubernetes-helm ;;
      coredns) from_conda coredns coredns ;;
      etcd37) [ -n "${ETCD37_HOME:-}" ] || build_etcd37 ;;
      etcdutl) command -v etcdutl >/dev/null || build_etcdutl ;;
      jdk17) [ -n "${JAVA17_HOME:-}" ] || find_jdk17 || { apt_install openjdk-17-jdk-headless && find_jdk17; } ;;
      *) false ;;
    esac || { echo "This suite needs $need." && return 1; }
  done
}

# from_debian PROGRAM PACKAGE
from_debian() {
  # shellcheck disable=SC2086 # It may be a pattern.
  command -v $1 >/dev/null || apt_install "$2"
}

apt_install() {
  [ "$(id -u)" = 0 ] || { echo "Run as root, or install the Debian package $1." && return 1; }
  # SYSTEMD_OFFLINE keeps the package from starting its service.
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive SYSTEMD_OFFLINE=1 \
    apt-get install -qq --no-install-recommends -o DPkg::Lock::Timeout=300 "$1"
}

# from_conda PROGRAM PACKAGE ...
from_conda() {
  local prefix=$tools/${2/=/-}
  ! command -v "$1" >/dev/null || return 0
  PATH=$PATH:$prefix/bin
  [ ! -x "$prefix/bin/$1" ] || return 0
  command -v micromamba >/dev/null || { echo "Install micromamba, which gets $1 from conda-forge." && return 1; }
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "${@:2}"
}

# Debian and conda-forge have only etcd 3.4, so this builds the etcd of the benchmarks.
build_etcd37() {
  export ETCD37_HOME=$tools/etcd37
  provide go && go -C benchmarks/etcd build -o "$ETCD37_HOME/etcd" .
}

build_etcdutl() {
  PATH=$PATH:$tools/etcdutl
  provide go && go -C benchmarks/etcd build -o "$tools/etcdutl/etcdutl" ./etcdutl
}

find_jdk17() {
  # shellcheck source=scripts/jdk.sh
  JAVA17_HOME=$(. scripts/jdk.sh && java_version=17 find_jdk 2>/dev/null) && export JAVA17_HOME
}
