# shellcheck shell=bash
# Simulates three machines for kubeadm, and plays their kubelet. Sourced by kubeadm/run.sh and control-plane/run.sh.
#
# kubeadm writes fixed paths and ports, so each node has its own network, /etc/kubernetes and /var/lib. That takes Linux
# with user namespaces, but no privileges. Needs ip, jq, nsenter, unshare, and kubeadm, kubectl and the control plane
# on the PATH. scripts/nightly.sh installs them.
#
# ETCD  a real etcd to start instead of Balsa, which checks the expectations

: "${DEADLINE_SECONDS:=180}"
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$repository/scripts/cluster.sh"

poll_seconds=1
# The static pods that run, by names such as etcd-2.
unset pids
declare -A pids=()
# For each node, a process that keeps its namespaces alive.
nodes=()

# --- setup

# Starts the script again in namespaces of its own. They have no network, and all their processes end with it.
isolate() {
  local isolated=(unshare --map-root-user --net --mount --pid --mount-proc --kill-child)
  [ $$ != 1 ] || return 0
  hash kubeadm kubectl kube-{apiserver,controller-manager,scheduler} ||
    usage "This script needs Kubernetes' programs: scripts/nightly.sh installs them"
  "${isolated[@]}" true || usage 'This script needs user namespaces: run it as root, or enable them'
  # The launcher of a source tree may have to build first.
  "${ETCD:-$balsa}" --version
  exec "${isolated[@]}" "$0"
}

begin_nodes() {
  local node
  isolate
  begin_checks
  cd "$work_dir" || exit
  printf 'Using Kubernetes %s, with data and logs in %s\n' "$(kubeadm version --output short)" "$work_dir"
  # What the container image has: a program of this name, and default settings that the flags must override.
  # shellcheck disable=SC2046
  export $(grep -o 'BALSA_[A-Z_]*=[^"]*' "$repository/deploy/image/config.json")
  mkdir bin
  printf '#!/bin/sh\nexec %s "$@"\n' "${ETCD:-"$balsa etcd"}" >bin/etcd
  chmod +x bin/etcd
  export PATH=$work_dir/bin:$PATH KUBECONFIG=$work_dir/node-1/kubernetes/super-admin.conf KUBECACHEDIR=$work_dir/cache
  export no_proxy='*' NO_PROXY='*'
  # An overlay adds the mount point without touching the machine's /etc.
  mkdir -p etc/kubernetes
  mount -t overlay overlay -o "lowerdir=$work_dir/etc:/etc" /etc
  ip link set lo up
  ip link add name switch up type bridge
  ip address add "$(address 254)/24" dev switch
  for node in 1 2 3; do
    create_node "$node"
  done
}

create_node() {
  mkdir -p "node-$1"/{kubernetes,lib}
  read -r "nodes[$1]" < <(unshare --net --mount --uts sh -c 'echo $$ && exec sleep infinity')
  ip link add name "port-$1" up master switch type veth peer name eth0 netns "${nodes[$1]}"
  on "$1" sh -e <<END
hostname node-$1
mount --bind node-$1/kubernetes /etc/kubernetes
mount --bind node-$1/lib /var/lib
ip link set lo up
ip link set eth0 up
ip address add $(address "$1")/24 dev eth0
ip route add default via $(address 254)
END
}

address() {
  echo "192.0.2.$1"
}

# --- commands

# on NODE COMMAND...
on() {
  (exec_on "$@")
}

exec_on() {
  exec nsenter --target "${nodes[$1]}" --net --mount --uts --wd "${@:2}"
}

# Runs a command that must succeed: must COMMAND...
must() {
  "$@" >>commands.log 2>&1 || abort "$*"
}

# A condition for await: quietly COMMAND...
quietly() {
  "$@" >>polls.log 2>&1
}

# A condition for await: prints EXPECTED COMMAND...
prints() {
  response=$("${@:2}" 2>>polls.log) && [ "$response" = "$1" ]
}

# Runs etcdctl with the certificate that kubeadm makes for health checks: ctl NODE ARGUMENT...
ctl() {
  local pki=node-1/kubernetes/pki/etcd
  etcdctl --endpoints "https://$(address "$1"):2379" --cacert $pki/ca.crt \
    --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key "${@:2}"
}

# The names of the voters that a member knows: voters NODE
voters() {
  ctl "$1" member list --write-out json | jq --raw-output '[.members[] | select(.isLearner | not).name] | sort | join(" ")'
}

# Copies files from the first node's pki directory, as an operator does: copy_certificates NODE FILE...
copy_certificates() {
  local file
  for file in "${@:2}"; do
    install -D -m 600 "node-1/kubernetes/pki/$file" "node-$1/kubernetes/pki/$file"
  done
}

# Prints the start of a configuration for kubeadm init. Fields of the ClusterConfiguration may follow.
init_configuration() {
  cat <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $(address "$1")}
patches: {directory: $repository/deploy/kubeadm}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output short)
controlPlaneEndpoint: $(address 1):6443
END
}

# --- the kubelet

# Applies a jq filter to the manifest of a static pod: manifest NODE POD FILTER
manifest() {
  kubectl patch --local --filename "node-$1/kubernetes/manifests/$2.yaml" --patch '{}' --output json |
    jq --raw-output "$3"
}

# Runs the command of a manifest, unchanged, with its variables: start_pod NODE POD
start_pod() {
  local command
  mapfile -t command < <(manifest "$1" "$2" '.spec.containers[0] | (.env[]? | "\(.name)=\(.value)"), .command[]')
  exec_on "$1" env "${command[@]}" >>"$2-$1.log" 2>&1 &
  pids[$2-$1]=$!
}

# stop_pod NODE POD [SIGNAL]
stop_pod() {
  kill -s "${3:-TERM}" "${pids[$2-$1]}"
  wait "${pids[$2-$1]}" 2>/dev/null || true
  unset "pids[$2-$1]"
}

# Waits for each probe of a manifest: await_probes NODE POD
await_probes() {
  local probes probe url
  # shellcheck disable=SC2016 # The variable is jq's.
  probes=$(manifest "$1" "$2" '.spec.containers[0] | .ports[0].containerPort as $port | to_entries | reverse[]
    | select(.key | endswith("Probe")) | .key + " " + (.value.httpGet | "\(.scheme)://\(.host):\($port)\(.path)")')
  while read -r probe url; do
    await "$2 on node-$1 passes its $probe" quietly on "$1" curl --fail --silent --show-error --insecure \
      --max-time "$poll_request_seconds_max" "$url"
  done <<<"$probes"
}

# --- diagnostics, in the place of those of cluster.sh

log_tail() {
  tail -n 3 "$1.log" | cut -c 1-300 | tr '\n' ' '
}

explain() {
  tail -n 10 ./*.log | cut -c 1-300
}
