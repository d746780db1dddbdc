#!/usr/bin/env bash
# Runs the Helm chart on a real single-node Kubernetes, while a client writes through the Service with TLS and a password.
# After each step, every member must have every acknowledged write, and no container may have restarted.
#
#   run.sh [STEP ...]    after the installation (default: all of the list below)
#
# BUILD_IMAGE  false to use the image localhost/balsa:local that podman has (default: true)
#
# node.sh lists the requirements and further environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/node.sh"

steps=(upgrade scale delete_volume delete_pods restore failover)
chart=$repository/deploy/helm/balsa
headless='balsa-headless.default.svc.cluster.local'

build_image() {
  local built=$repository/deploy/packages/target/unchecked
  (cd "$repository" && mvn -B -ntp -q package -Psbom -Dmaven.test.skip -DskipChecks -pl deploy/packages -am)
  "$repository/deploy/packages/build.sh" "$built" "$built/packages"
  "${podman[@]}" load --quiet --input "$built"/packages/balsa-*.oci.tar
  "${podman[@]}" build --quiet --isolation chroot --format docker --tag balsa:local "$repository/deploy/image"
}

# --- the client

# ctl HOST ARGUMENT...
ctl() {
  etcdctl --endpoints "https://$1:2379" --cacert ca.pem --user "root:$(<password)" --dial-timeout 5s "${@:2}"
}

# Writes new keys until it is stopped, and records when each was acknowledged.
write() {
  local number=0
  while sleep 0.3; do
    number=$((number + 1))
    ctl balsa.default.svc.cluster.local put "key-$number" "$number" >/dev/null 2>>writer.log || continue
    echo "key-$number $EPOCHSECONDS" >>acknowledged
  done
}

revision() {
  ctl "balsa-0.$headless" get none --write-out fields | sed -n 's/"Revision" : //p'
}

# --- checks

has_voters() {
  response=$(ctl "balsa-0.$headless" member list --write-out json 2>>polls.log |
    jq --raw-output '[.members[] | if .isLearner then "learner" else .name end] | sort | join(" ")')
  [ "$response" = "$(seq --format 'balsa-%g' --separator ' ' 0 $(($1 - 1)))" ]
}

has_pods() {
  response=$(kubectl get statefulset balsa --output json | jq --raw-output '.metadata.generation as $wanted | .status
    | "\(.observedGeneration == $wanted) \(.replicas) \(.updatedReplicas) \(.readyReplicas)"')
  [ "$response" = "true $1 $1 $1" ]
}

has_no_pods() {
  [ "$(pods length)" = 0 ]
}

has_new_writes() {
  [ "$(wc -l <acknowledged)" -gt $(($1 + 3)) ]
}

# Each member's own copy has the keys of the file `expected`.
none_is_lost() {
  local pod
  for ((pod = 0; pod < $1; pod++)); do
    ctl "balsa-$pod.$headless" get key- --prefix --keys-only --consistency s >"keys" 2>>polls.log || return 1
    response="balsa-$pod lacks $(grep --count -vxFf keys expected)"
    [ "$response" = "balsa-$pod lacks 0" ] || return 1
  done
}

# Waits until the cluster has this size, and checks its data.
settle() {
  local total
  await "$1 pods are ready" has_pods "$1"
  await "they are the $1 voters" has_voters "$1"
  await 'writes are acknowledged' has_new_writes "$(wc -l <acknowledged)"
  cut -d ' ' -f 1 acknowledged >expected
  total=$(wc -l <expected)
  await "every member has all $total acknowledged writes" none_is_lost "$1"
  check 'no container has restarted' [ "$(pods '[.[].status.containerStatuses[].restartCount] | add')" = 0 ]
  awk -v from="$settled" -v seconds=$((SECONDS - began)) 'NR > from && NR > 1 && $2 - last > gap { gap = $2 - last }
    { last = $2 } END { printf "   %d s; the longest time between two writes was %d s\n", seconds, gap }' acknowledged
  settled=$total began=$SECONDS
}

# Applies a jq filter to the list of pods.
pods() {
  kubectl get pods --output json | jq --raw-output ".items | $1"
}

# check WHAT COMMAND...
check() {
  if "${@:2}"; then ok "$1"; else fail "$1"; fi
}

# rejects PATTERN COMMAND...
rejects() {
  ! "${@:2}" >rejection 2>&1 && grep -q "$1" rejection
}

secret() {
  kubectl get secret "$1" --output json | jq --raw-output ".data[\"$2\"] | @base64d"
}

# --- steps

release() {
  helm upgrade --install balsa "$chart" --values values.yaml --reuse-values "$@"
}

uninstall() {
  must helm uninstall balsa
  await 'the release is uninstalled' has_no_pods
}

install() {
  step 'Install'
  cat >values.yaml <<END
image: {repository: localhost/balsa, pullPolicy: Never}
resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 256Mi}}
backup: {enabled: true}
settings: {autopilot.remove_dead_after_secs: 45}
END
  must kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
  must helm lint --strict "$chart"
  check 'the schema rejects an unknown value' rejects replicas release --set replicas=3
  check 'the schema rejects an even size' rejects replicaCount release --set replicaCount=4
  check 'passwords without TLS are rejected' rejects plaintext release --set tls.client.enabled=false
  must release
  secret balsa-auth root-password >password
  secret balsa-client-tls ca.crt >ca.pem
  : >acknowledged
  settled=0 began=$SECONDS
  write &
  pids[writer]=$!
  settle 3
  check 'a client without a password is rejected' rejects 'user name is empty' \
    etcdctl --endpoints https://balsa.default.svc.cluster.local:2379 --cacert ca.pem get key-1
}

upgrade() {
  step 'Upgrade to another image and setting, with new certificates'
  must kubectl delete secret balsa-client-tls balsa-peer-tls
  must ctr --namespace k8s.io images tag localhost/balsa:local localhost/balsa:next
  must release --set image.tag=next --set settings.history.retention_revisions=1000000 \
    --set settings.logging.format=text
  settle 3
  check 'a default is overridden' \
    [ "$(pods '[.[].spec.containers[].env[] | select(.name == "BALSA_LOGGING_FORMAT").value] | unique[]')" = text ]
  check 'all pods have the new image' [ "$(pods '[.[].spec.containers[].image] | unique[]')" = localhost/balsa:next ]
}

scale() {
  local size first
  first=$(pods '.[:3][].metadata.uid')
  # The second time, the two further pods find the volumes of removed members.
  for size in 5 3 5; do
    step "Scale to $size"
    must release --set replicaCount=$size
    settle $size
  done
  check 'the first three pods were never replaced' [ "$(pods '.[:3][].metadata.uid')" = "$first" ]
  check 'scaling to 1 is rejected' rejects 'no quorum' release --set replicaCount=1
}

size() {
  kubectl get statefulset balsa --output 'jsonpath={.spec.replicas}'
}

member_id() {
  ctl "balsa-0.$headless" endpoint status --write-out fields 2>>polls.log | grep '^"MemberID"'
}

has_another_id() {
  response=$(member_id) && [ "$response" != "$1" ]
}

delete_volume() {
  local id
  step 'Delete the volume of the first pod'
  id=$(member_id)
  must kubectl delete persistentvolumeclaim data-balsa-0 --wait=false
  must kubectl delete pod balsa-0
  await 'it returns as a new member' has_another_id "$id"
  settle "$(size)"
}

delete_pods() {
  step 'Delete all pods'
  must kubectl delete pods --all
  settle "$(size)"
}

# has_backup_of REVISION. The name of a change object has the revision that it ends with.
has_backup_of() {
  local file revision
  for file in volumes/*/balsa/*/changes/*Z.????????????????; do
    IFS=- read -r _ _ _ _ revision _ <<<"${file##*/}"
    revision=${revision%_*}
    [ "${revision:-0}" -lt "$1" ] || return 0
  done
  return 1
}

restore() {
  local saved before values=restore.url=/backups/balsa,clusterName=restored
  step 'Lose the cluster, and restore its backup'
  saved=$(wc -l <acknowledged)
  await 'the backup has these writes' has_backup_of "$(revision)"
  check 'a restore into the running cluster is rejected' rejects 'ninstall the release' \
    release --set "$values"
  before=$(revision)
  uninstall
  must kubectl delete persistentvolumeclaim --selector app.kubernetes.io/instance=balsa \
    --field-selector metadata.name!=balsa-backups
  # Later writes may not be in the backup.
  sed -i "$((saved + 1)),\$d" acknowledged
  settled=$saved began=$SECONDS
  must release --set "$values"
  settle 3
  check 'the revision has not gone back' [ "$(revision)" -gt "$before" ]
  # It must join the others, and not restore the backup again.
  delete_volume
}

failover() {
  step 'The failover scenario'
  kill "${pids[writer]}"
  unset 'pids[writer]'
  uninstall
  BALSA_IMAGE=localhost/balsa:local K8S_RUNNER_REQUIRE_CLUSTER=1 TIMEOUT_FACTOR=5 must "$repository/scripts/k8s_failover.sh"
  ok 'scripts/k8s_failover.sh passes'
}

for name in "$@"; do
  [[ " ${steps[*]} " == *" $name "* ]] || usage "There is no step '$name'. The steps are: ${steps[*]}"
done
[ $# -gt 0 ] || set -- "${steps[@]}"
require_programs
if [ $$ != 1 ]; then
  [ "${BUILD_IMAGE:-true}" = false ] || build_image
  run_isolated "$@"
fi
begin_node
install
for name in "$@"; do
  "$name"
done
