#!/usr/bin/env bash
# Lets kubeadm create one member, grow the cluster to three, and remove one. Its certificates and the commands of its
# static pods are used unchanged.
#
#   tests/compatibility/kubeadm/run.sh
#
# Needs etcdctl. ../nodes.sh lists what else it needs, and the environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../nodes.sh"

# init PHASE...
init() {
  must on 1 kubeadm init phase "$@" --config init.yaml
}

# Creates the Node, and the mirror pods through whose annotations kubeadm finds the members.
register_node() {
  local pod
  must kubectl create --filename - <<END
apiVersion: v1
kind: Node
metadata:
  name: node-$1
  annotations: {kubeadm.alpha.kubernetes.io/cri-socket: "unix:///run/containerd/containerd.sock"}
END
  for pod in etcd kube-apiserver; do
    must kubectl create --filename <(manifest "$1" "$pod" ".metadata.name += \"-node-$1\" | .spec.nodeName = \"node-$1\"
      | .metadata.annotations[\"kubernetes.io/config.mirror\"] = \"static\"")
  done
  await 'the manifest is patched' prints 'balsa:0.0.0-local 0' \
    manifest "$1" etcd '.spec.containers[0] | "\(.image) \(.securityContext.runAsUser)"'
}

# kubeadm adds a learner, writes its manifest, and promotes it once the kubelet has started it.
join() {
  local node=$1 joining
  cat >join.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {file: {kubeConfigPath: $KUBECONFIG}}
controlPlane: {localAPIEndpoint: {advertiseAddress: $(address "$node")}}
patches: {directory: $repository/deploy/kubeadm}
END
  copy_certificates "$node" {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}
  must on "$node" kubeadm join phase control-plane-prepare all --config join.yaml
  on "$node" kubeadm join phase etcd-join --config join.yaml --v 2 >"join-$node.log" 2>&1 &
  joining=$!
  await "kubeadm writes the manifest of node-$node" test -s "node-$node/kubernetes/manifests/etcd.yaml"
  start_pod "$node" etcd
  wait "$joining" || abort "kubeadm join failed on node-$node"
  ok 'kubeadm promotes the member, and finds the cluster healthy'
  await_probes "$node" etcd
  register_node "$node"
}

begin_nodes

step 'kubeadm init'
init_configuration 1 >init.yaml
init certs all
init kubeconfig all
init etcd local
init control-plane apiserver
start_pod 1 etcd
await_probes 1 etcd
start_pod 1 kube-apiserver
await_probes 1 kube-apiserver
init upload-config all
init bootstrap-token
register_node 1

for node in 2 3; do
  step "kubeadm join on node-$node"
  join "$node"
done
await 'there are three voters' prints 'node-1 node-2 node-3' voters 3
await "the last one has Kubernetes' data" prints /registry/minions/node-1 ctl 3 get /registry/minions/node-1 --keys-only

step 'Restart the first member, whose manifest lists only itself'
stop_pod 1 etcd
start_pod 1 etcd
await_probes 1 etcd
await 'it is still one of three' prints 'node-1 node-2 node-3' voters 1
await 'Kubernetes writes again' quietly kubectl create configmap after-restart
if grep 'watch chan error' kube-apiserver-1.log; then
  fail 'the API server has lost its watches, and lists all objects again'
else
  ok 'the API server has resumed its watches'
fi

step 'kubeadm reset on node-2'
# kubeadm takes the name of the node from the kubelet's certificate.
init_configuration 2 >init.yaml
must on 2 kubeadm init phase kubeconfig kubelet --config init.yaml
# The removed member exits.
removed=${pids[etcd-2]}
unset 'pids[etcd-2]'
must on 2 kubeadm reset phase remove-etcd-member --v 2
must timeout 30 tail --pid "$removed" -f /dev/null
await 'two voters are left' prints 'node-1 node-3' voters 1
await 'Kubernetes still writes' quietly kubectl create configmap after-reset
