#!/bin/sh
# Starts the member of a pod, whose name ends in its ordinal. The first MEMBERS pods bootstrap the
# cluster; further pods wait until they are added to it.
#
# BOOTSTRAP  "static", or "request" to bootstrap the first member through the admin API
set -eu

number=${POD_NAME##*-}
name=${POD_NAME%-*}

# A member's peer address. It is part of the cluster's identity, so never change it.
address() {
  echo "$name-$1.balsa-members:2380"
}

peers=
other=0
while [ "$other" -lt "$MEMBERS" ]; do
  if [ "$other" -ne "$number" ] && { [ "$BOOTSTRAP" != request ] || [ "$other" -eq 0 ]; }; then
    peers=$peers,$((other + 1))=$(address "$other")
  fi
  other=$((other + 1))
done

bootstraps=false
joins=false
if [ "$BOOTSTRAP" = request ]; then
  if [ "$number" -eq 0 ]; then peers=; else joins=true; fi
elif [ "$number" -eq 0 ]; then
  bootstraps=true
elif [ "$number" -ge "$MEMBERS" ]; then
  joins=true
fi

BALSA_NODE_NODE_ID=$((number + 1))
BALSA_NODE_ADVERTISE_ADDR=$(address "$number")
# An empty value counts as unset.
BALSA_CLUSTER_PEERS=${peers#,}
BALSA_CLUSTER_BOOTSTRAP=$bootstraps
BALSA_CLUSTER_JOIN=$joins
export BALSA_NODE_NODE_ID BALSA_NODE_ADVERTISE_ADDR
export BALSA_CLUSTER_PEERS BALSA_CLUSTER_BOOTSTRAP BALSA_CLUSTER_JOIN
exec balsa serve
