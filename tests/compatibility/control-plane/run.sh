#!/usr/bin/env bash
# Runs Kubernetes' API server, controller manager and scheduler on three members with TLS, as kubeadm sets up an external
# etcd. Restarts the API server, kills the leader, and restores a snapshot.
#
#   [MEGABYTES=500] tests/compatibility/control-plane/run.sh
#
# MEGABYTES is the size of one kind of objects. Needs etcdctl and etcdutl (see benchmarks/etcd).
# ../nodes.sh lists what else it needs, and the environment variables.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$here/../nodes.sh"

# Of 50 kB each. The API server reads 10,000 objects at a time, so 500 MB are one response.
large_objects=$((${MEGABYTES:-500} * 20))
large=/api/v1/namespaces/large/configmaps
initial_cluster=node-1=https://$(address 1):2380,node-2=https://$(address 2):2380,node-3=https://$(address 3):2380

# --- the members

configure_member() {
  cat <(init_configuration "$1") - >init.yaml <<END
etcd:
  local:
    extraArgs:
      - {name: initial-cluster, value: "$initial_cluster"}
      # Long enough for a stable leader on a busy machine.
      - {name: election-timeout, value: "5000"}
END
  [ "$1" = 1 ] || copy_certificates "$1" etcd/ca.{crt,key}
  must on "$1" kubeadm init phase certs all --config init.yaml
  must on "$1" kubeadm init phase etcd local --config init.yaml
}

start_members() {
  local node
  for node in 1 2 3; do start_pod "$node" etcd; done
  for node in 1 2 3; do await_probes "$node" etcd; done
}

# Sets `leader`: a condition for await.
find_leading_node() {
  for leader in 1 2 3; do
    ctl "$leader" endpoint status 2>>polls.log | grep -q ', true, false, ' && return
  done
}

revision() {
  ctl 1 get key --write-out json | jq .header.revision
}

# --- the control plane

configure_control_plane() {
  local pki=/etc/kubernetes/pki
  cat <(init_configuration 1) - >init.yaml <<END
etcd:
  external:
    endpoints: [https://$(address 1):2379, https://$(address 2):2379, https://$(address 3):2379]
    caFile: $pki/etcd/ca.crt
    certFile: $pki/apiserver-etcd-client.crt
    keyFile: $pki/apiserver-etcd-client.key
apiServer:
  extraArgs:
    # Without a cache, the members serve the pages of a list.
    - {name: watch-cache-sizes, value: "secrets#0"}
    - {name: etcd-compaction-interval, value: 1m}
    # Otherwise a watch delays the shutdown for a minute.
    - {name: shutdown-watch-termination-grace-period, value: 5s}
# They exit if they cannot renew their leases, and the default of 10 s is too short for a busy machine.
controllerManager: &leases
  extraArgs:
    - {name: leader-elect-lease-duration, value: 45s}
    - {name: leader-elect-renew-deadline, value: 40s}
scheduler: *leases
END
  check_preflight
  must on 1 kubeadm init phase kubeconfig all --config init.yaml
  must on 1 kubeadm init phase control-plane all --config init.yaml
  kubectl config view --raw --output 'jsonpath={..client-certificate-data}' | base64 --decode >admin.pem
  kubectl config view --raw --output 'jsonpath={..client-key-data}' | base64 --decode >>admin.pem
}

# Of kubeadm's checks, only those that concern the machine are ignored: it has no kubelet and no container runtime, and
# one of the members runs on it. A dry run makes the checks, but pulls no images.
check_preflight() {
  must on 1 kubeadm init phase preflight --dry-run --config init.yaml \
    --ignore-preflight-errors CRI,KubeletVersion,SystemVerification,FileContent--proc-sys-net-ipv4-ip_forward \
    --ignore-preflight-errors FileAvailable--etc-kubernetes-manifests-etcd.yaml
  ok 'kubeadm accepts the members as an external etcd'
}

start_control_plane() {
  local pod
  for pod in kube-apiserver kube-controller-manager kube-scheduler; do
    start_pod 1 "$pod"
    await_probes 1 "$pod"
  done
}

stop_control_plane() {
  stop_pod 1 kube-scheduler
  stop_pod 1 kube-controller-manager
  stop_pod 1 kube-apiserver
}

# api PATH [curl's options]
api() {
  curl --fail --silent --show-error --max-time "$deadline_seconds" --cacert node-1/kubernetes/pki/ca.crt --cert admin.pem \
    "https://$(address 1):6443$1" "${@:2}"
}

# --- objects

count() {
  kubectl get "$@" --no-headers | wc -l
}

scheduled_pods() {
  count pods --field-selector spec.nodeName=worker
}

scale_to() {
  await "the Deployment is scaled to $1" quietly kubectl scale deployment web --replicas "$1"
  await "$1 pods are scheduled" prints "$1" scheduled_pods
}

# Reads one page of the secrets, and sets `names` and `next`: read_page [TOKEN]
read_page() {
  api "/api/v1/namespaces/default/secrets?limit=2&continue=${1:-}" >page.json || abort 'a page cannot be read'
  names+=$(jq --join-output '.items[].metadata.name' page.json)
  next=$(jq --raw-output .metadata.continue page.json)
}

is_expired() {
  [[ $(api "/api/v1/namespaces/default/secrets?limit=2&continue=$1" 2>&1) == *410* ]]
}

check_paging() {
  local name names='' next
  for name in a b c d e; do must kubectl create secret generic "$name"; done
  read_page
  old_token=$next
  must kubectl delete secret d
  must kubectl create secret generic f
  read_page "$next"
  read_page "$next"
  await 'three pages show the revision of the first' prints 'abcde null' echo "$names $next"
}

create_large_objects() {
  must kubectl create namespace large
  head -c 37500 /dev/urandom | base64 --wrap 0 |
    jq --raw-input '{metadata: {generateName: "large-", labels: {size: "large"}}, data: {text: .}}' >large.json
  api "$large?fieldManager=[1-$large_objects]" --parallel --parallel-max 8 --no-progress-meter --json @large.json \
    >/dev/null || abort 'some objects were not created'
  ok "$large_objects objects of 50 kB are created"
}

# The number of intact large objects in a list of one response.
list_large_objects() {
  api "$large?labelSelector=size" | tr '"' '\n' | grep --count --line-regexp --fixed-strings "$(jq -r .data.text large.json)"
}

# Starts a watch at the current revision, which writes to events.json: start_watch PATH
start_watch() {
  local version
  version=$(api "$1?limit=1" | jq --raw-output .metadata.resourceVersion)
  api "$1?watch=true&resourceVersion=$version" --no-buffer --max-time 3600 >events.json 2>>polls.log &
}

events() {
  jq --join-output '.type + " " + .object.metadata.name + ";"' events.json
}

check_warnings() {
  grep -E '^[WEF][0-9]{4} |"level":"(warn|error)"' kube-apiserver-1.log >warnings.txt || true
  if grep -vEf <(grep '^[^#]' "$here/warnings.txt") warnings.txt; then
    fail "the API server's log has warnings that etcd does not cause"
  else
    ok "the API server's log has only warnings that etcd causes too"
  fi
}

command -v etcdutl >/dev/null || usage 'This script needs etcdutl'
begin_nodes

step 'Start three members and the control plane'
for node in 1 2 3; do configure_member "$node"; done
start_members
configure_control_plane
start_control_plane

step 'A Deployment, a custom resource, and a list in pages'
must kubectl create --filename "$here/objects.yaml"
scale_to 5
await 'the custom resource is established' quietly kubectl wait --for condition=established crd/widgets.example.com
must kubectl create --filename - <<<'{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "first"}}'
await 'its object is listed' prints widget.example.com/first kubectl get widgets --output name
check_paging

step 'A large kind, and a restart of the API server'
create_large_objects
stop_control_plane
start_control_plane
await 'one list has all objects' prints "$large_objects" list_large_objects
await 'so has a list in pages' prints "$large_objects" count configmaps --namespace large --selector size
start_watch "$large"
must kubectl create configmap --namespace large before
await 'a watch sees a new one' prints 'ADDED before;' events
await 'a compaction expires the token of a page' is_expired "$old_token"

step 'Kill the leader'
await 'there is a leader' find_leading_node
stop_pod "$leader" etcd KILL
scale_to 8
must kubectl create configmap --namespace large after
await 'the watch goes on' prints 'ADDED before;ADDED after;' events
start_pod "$leader" etcd
await_probes "$leader" etcd

step 'Save a snapshot, and restore it'
must ctl 1 snapshot save snapshot.db
must kubectl delete widget first
scale_to 10
last_revision=$(revision)
stop_control_plane
for node in 1 2 3; do
  stop_pod "$node" etcd
  rm -r "node-$node/lib/etcd"
  must on "$node" etcdutl snapshot restore snapshot.db --data-dir /var/lib/etcd --name "node-$node" \
    --initial-cluster "$initial_cluster" --initial-advertise-peer-urls "https://$(address "$node"):2380" \
    --bump-revision 1000000000 --mark-compacted
done
start_members
await 'the revision has not gone back' test "$(revision)" -gt "$last_revision"
start_control_plane
await 'the deleted object is back' prints widget.example.com/first kubectl get widgets --output name
await 'the later pods are gone' prints 8 scheduled_pods
await 'the large kind is complete' prints "$large_objects" list_large_objects
scale_to 9

step 'Read the log'
check_warnings
