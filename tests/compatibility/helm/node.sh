# shellcheck shell=bash
# A real single-node Kubernetes: control plane, kubelet, containerd, kube-proxy and CoreDNS. Sourced by run.sh.
#
# It runs in namespaces and cgroups of its own, so it changes nothing on the machine, and all its processes end with the
# script. It pulls no image. Needs root, and the programs that scripts/nightly.sh installs for the suite `helm`.
#
# PODMAN  the podman command (default: podman)

: "${DEADLINE_SECONDS:=600}"
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$repository/scripts/cluster.sh"

poll_seconds=2
node_address=10.88.0.1
read -r -a podman <<<"${PODMAN:-podman}"
unset pids
declare -A pids=()

require_programs() {
  [ "$(id -u)" = 0 ] || usage 'This script needs root'
  hash containerd ctr runc iptables catatonit etcd etcdctl jq "${podman[0]}" \
    kubectl kubelet kube-{apiserver,controller-manager,scheduler,proxy} helm coredns ||
    usage 'Programs are missing: scripts/nightly.sh helm installs them'
}

# --- isolation

# Prints the directory of this process's cgroup in each hierarchy.
own_cgroups() {
  local controllers path
  while IFS=: read -r _ controllers path; do
    if [ -n "$controllers" ]; then
      echo "/sys/fs/cgroup/${controllers#name=}$path"
    elif [ -d /sys/fs/cgroup/unified ]; then
      echo "/sys/fs/cgroup/unified$path"
    else
      echo "/sys/fs/cgroup$path"
    fi
  done </proc/self/cgroup
}

# Runs the script again as the first process of new namespaces, with the images in IMAGES, and exits with its status.
run_isolated() {
  local parent file
  # Not local: after a failure, the exit handler runs outside this function.
  cgroups=()
  IMAGES=$(mktemp -d)
  export IMAGES
  # shellcheck disable=SC2317 # It is the exit handler.
  remove_isolation() {
    [ -z "${child:-}" ] || { kill -KILL "$child" && wait "$child"; } 2>/dev/null || true
    rm -rf "$IMAGES"
    for parent in "${cgroups[@]}"; do
      # The processes of a namespace need a moment to end.
      for _ in 1 2 3 4 5; do
        find "$parent" -depth -type d -delete 2>/dev/null && break
        sleep 1
      done
    done
  }
  trap remove_isolation EXIT
  trap 'exit 143' INT TERM HUP
  save_images
  for parent in $(own_cgroups); do
    mkdir "$parent/balsa-node-$$"
    cgroups+=("$parent/balsa-node-$$")
    # On a busy machine, the node gets the CPU time of its dozen processes, and not that of one.
    [ ! -e "$parent/cpu.shares" ] || echo 12288 >"$parent/balsa-node-$$/cpu.shares"
    for file in cpuset.cpus cpuset.mems; do
      [ ! -e "$parent/$file" ] || cat "$parent/$file" >"$parent/balsa-node-$$/$file"
    done
  done
  (
    for parent in "${cgroups[@]}"; do echo $BASHPID >"$parent/cgroup.procs"; done
    exec unshare --net --mount --uts --ipc --cgroup --pid --mount-proc --kill-child "$0" "$@"
  ) &
  child=$!
  wait "$child"
  exit
}

save_images() {
  tar -C "$(dirname "$(command -v catatonit)")" -c catatonit |
    "${podman[@]}" import --quiet --change 'ENTRYPOINT ["/catatonit", "-P"]' - localhost/pause:local >/dev/null
  "${podman[@]}" save --quiet --output "$IMAGES/pause.tar" localhost/pause:local
  "${podman[@]}" save --quiet --output "$IMAGES/balsa.tar" localhost/balsa:local
}

# Makes the node's cgroups the root of /sys/fs/cgroup.
mount_cgroups() {
  local controllers directory
  mount -t sysfs sysfs /sys
  if [ "$(wc -l </proc/self/cgroup)" = 1 ]; then
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
    mkdir /sys/fs/cgroup/init
    echo $$ >/sys/fs/cgroup/init/cgroup.procs
    sed 's/[^ ]\+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
    return
  fi
  mount -t tmpfs tmpfs /sys/fs/cgroup
  while IFS=: read -r _ controllers _; do
    [ -n "$controllers" ] || continue
    directory=/sys/fs/cgroup/${controllers#name=}
    mkdir "$directory"
    mount -t cgroup -o "${controllers/name=/none,name=}" cgroup "$directory"
  done </proc/self/cgroup
}

mount_private_paths() {
  local setting
  mkdir -p var/{lib,log} etc
  mount --bind var/lib /var/lib
  mount --bind var/log /var/log
  mount -t tmpfs tmpfs /run
  echo "nameserver $node_address" >etc/resolv.conf
  mount -t overlay overlay -o "lowerdir=$work_dir/etc:/etc" /etc
  # The kubelet would change these for the whole machine, unless it reads the values that it wants.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"/run/sysctl-${setting##*/}"
    mount --bind "/run/sysctl-${setting##*/}" "/proc/sys/${setting%=*}"
  done
  mount --bind /dev/null /dev/kmsg
  mount --make-rshared /
}

create_network() {
  hostname node
  ip link set lo up
  ip link add name cni0 up address 02:00:00:00:00:01 type bridge
  ip address add $node_address/16 dev cni0
  ip route add default dev cni0
  mkdir cni
  cat >cni/bridge.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isGateway": true,
  "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "10.88.0.0/16", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
}

# --- the components

# daemon NAME ARGUMENT...
daemon() {
  "$@" >"$1.log" 2>&1 &
  pids[$1]=$!
}

start_containerd() {
  local image
  cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:local"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$work_dir/cni"}
END
  daemon containerd --config containerd.toml
  await 'containerd runs' quietly ctr version
  for image in "$IMAGES"/*.tar; do
    must ctr --namespace k8s.io images import "$image"
  done
}

start_control_plane() {
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >tokens.csv
  openssl ecparam -genkey -name prime256v1 -noout -out accounts.key
  kubectl config set-cluster node --server https://127.0.0.1:6443 --insecure-skip-tls-verify >/dev/null
  kubectl config set-credentials admin --token "$token" >/dev/null
  kubectl config set-context node --cluster node --user admin >/dev/null
  kubectl config use-context node >/dev/null
  daemon etcd --data-dir /run/etcd
  daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --token-auth-file tokens.csv \
    --advertise-address $node_address --service-cluster-ip-range 10.96.0.0/16 --service-account-issuer node \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
    --kubelet-preferred-address-types InternalIP --enable-priority-and-fairness=false
  await 'the API server is ready' quietly kubectl get --raw /readyz
  daemon kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --flex-volume-plugin-dir /run/plugins --node-monitor-grace-period 10m
  daemon kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
}

start_kubelet() {
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
address: $node_address
clusterDNS: [$node_address]
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
volumePluginDir: /run/plugins
failSwapOn: false
failCgroupV1: false
protectKernelDefaults: true
oomScoreAdj: 0
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
END
  daemon kubelet --config kubelet.yaml --kubeconfig "$KUBECONFIG" --node-ip $node_address
  # The conntrack limit is one for the whole machine.
  daemon kube-proxy --kubeconfig "$KUBECONFIG" --conntrack-max-per-core 0 --oom-score-adj 0
  cat >Corefile <<END
cluster.local {
  bind $node_address
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG node
    ttl 30
  }
}
END
  daemon coredns
  await 'the node is ready' quietly kubectl wait node/node --for condition=Ready --timeout 0
}

# Creates volumes for the default storage class. None is used twice.
create_volumes() {
  local number
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for number in {1..24}; do
    mkdir -p "volumes/$number"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$number}
spec:
  storageClassName: local
  capacity: {storage: 100Gi}
  accessModes: [ReadWriteOnce, ReadWriteMany]
  local: {path: $work_dir/volumes/$number}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}
END
  done
}

# Starts the node, in the namespaces of run_isolated.
begin_node() {
  begin_checks
  cd "$work_dir" || exit
  export KUBECONFIG=$work_dir/kubeconfig HOME=$work_dir no_proxy='*' NO_PROXY='*'
  step "Start $(kubelet --version), with data and logs in $work_dir"
  mount_cgroups
  mount_private_paths
  create_network
  start_containerd
  start_control_plane
  start_kubelet
  create_volumes | must kubectl create --filename -
}

# --- commands

# Runs a command that must succeed: must COMMAND...
must() {
  "$@" >>commands.log 2>&1 || abort "$*"
}

# A condition for await: quietly COMMAND...
quietly() {
  "$@" >>polls.log 2>&1
}

# --- in the place of those of cluster.sh

# Ends the containers and the components, and releases the mounts below the work directory.
stop_all() {
  local task
  {
    kill -KILL "${pids[kubelet]:-}"
    for task in $(ctr --namespace k8s.io task list --quiet); do
      ctr --namespace k8s.io task kill --signal KILL "$task"
    done
    kill -KILL "${pids[@]}"
    wait "${pids[@]}"
    umount --lazy --recursive /var/lib /run
  } 2>/dev/null || true
}

log_tail() {
  tail -n 3 "$1.log" | cut -c 1-300 | tr '\n' ' '
}

explain() {
  cp -R /var/log/pods pod-logs 2>/dev/null || true
  tail -n 10 commands.log polls.log | cut -c 1-300
  kubectl get pods --all-namespaces --output wide || true
  kubectl events --all-namespaces --types Warning | tail -n 20 | cut -c 1-300 || true
}
