#!/usr/bin/env bash
# Runs all of etcdctl's user, role and permission commands against two servers, and shows where the output differs.
#
#   tests/compatibility/etcdctl/auth.sh ETCD_URL BALSA_URL      such as http://127.0.0.1:12379 http://127.0.0.1:2379
#
# Both must be empty and have authentication disabled.
set -uo pipefail
[ $# = 2 ] || { sed -n '2,6s/^# \{0,1\}//p' "$0"; exit 2; }
export ETCDCTL_API=3
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Records a command with its output and exit code. Warnings are stripped of their source locations.
run() {
  local text code
  text=$(timeout 20 etcdctl --endpoints "$url" "$@" 2>&1); code=$?
  printf '%s\n%s\n-> %s\n' "$*" "$text" "$code" | sed -E 's/\{"level":"warn".*"error":"([^"]*)"\}/\1/; s/^([0-9-]{10}T[^ ]+ )//' >>"$out"
}

scenario() {
  url=$1 out=$2
  run auth enable
  run user add root:secret
  run user add root:secret
  run user add ann:word
  run user add --no-password cert
  run role add some
  run role add some
  run role grant-permission some readwrite a/ --prefix
  run role grant-permission some read b
  run role grant-permission some write c d
  run role grant-permission none read b
  run user grant-role ann some
  run user grant-role ann none
  run user grant-role eve some
  run user get ann
  run user list
  run role get some
  run role list
  run user grant-role root root
  run auth enable
  run put a/1 x
  run --user ann:guess put a/1 x
  for user in ann:word root:secret; do
    run --user "$user" put a/1 x
    run --user "$user" put b x
    run --user "$user" put c x
    run --user "$user" put --prev-kv c y
    run --user "$user" get a/ --prefix
    run --user "$user" get b
    run --user "$user" get c
    run --user "$user" get a --from-key
    run --user "$user" del c
    run --user "$user" del c --prev-kv
    run --user "$user" user get ann
    run --user "$user" user get root
    run --user "$user" user list
    run --user "$user" role get some
    run --user "$user" role list
    run --user "$user" user passwd ann --interactive=false <<<other
    run --user "$user" user revoke-role ann none
  done
  # etcd 3.4 lets every user compact, and later versions only root.
  run --user root:secret compaction 2
  run --user root:secret role revoke-permission some b
  run --user root:secret role revoke-permission some b
  run --user ann:other get b
  run --user ann:other get a/1
  run --user root:secret user delete root
  run --user root:secret user revoke-role root root
  run --user root:secret user revoke-role ann some
  run --user ann:other get a/1
  run --user root:secret role delete some
  run --user root:secret role delete some
  run --user root:secret user delete ann
  run --user ann:other get a/1
  run --user root:secret auth disable
  run get b
}

scenario "$1" "$work/etcd"
scenario "$2" "$work/balsa"
if diff -U2 "$work/etcd" "$work/balsa"; then
  echo "identical output for $(grep -c '^-> ' "$work/etcd") commands"
else
  exit 1
fi
