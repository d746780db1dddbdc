"""Compares the scrapes that run.sh has saved, and exits with 1 if they differ.

Usage: compare.py DIRECTORY METRICS_PAGE
"""

import fnmatch
import pathlib
import re
import sys

# The workload must change these by the same amount, summed over the members.
EQUAL = """
etcd_mvcc_put_total etcd_mvcc_range_total etcd_mvcc_txn_total etcd_mvcc_delete_total
etcd_debugging_mvcc_total_put_size_in_bytes etcd_debugging_mvcc_keys_total
etcd_debugging_mvcc_current_revision etcd_debugging_mvcc_compact_revision
etcd_debugging_mvcc_db_compaction_keys_total
etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds_count
etcd_debugging_mvcc_watch_stream_total etcd_debugging_mvcc_watcher_total
etcd_debugging_mvcc_slow_watcher_total etcd_debugging_mvcc_events_total
etcd_debugging_lease_granted_total etcd_debugging_lease_renewed_total
etcd_debugging_lease_revoked_total etcd_debugging_server_lease_expired_total
etcd_debugging_lease_ttl_total_sum etcd_debugging_lease_ttl_total_bucket{le="64"}
etcd_debugging_auth_revision etcd_server_proposals_failed_total
etcd_mvcc_hash_rev_duration_seconds_count etcd_disk_backend_defrag_duration_seconds_count
etcd_disk_backend_snapshot_duration_seconds_count
etcd_server_request_duration_seconds_count{type="Put",success="true"}
etcd_server_apply_duration_seconds_count{op="Put",success="true"}
etcd_server_client_requests_total{type="unary"} etcd_server_client_requests_total{type="stream"}
grpc_server_started_total{grpc_type="unary"} grpc_server_started_total{grpc_type="bidi_stream"}
grpc_server_handled_total{grpc_code="OK",grpc_type="unary"}
grpc_server_handled_total{grpc_code="NotFound"}
grpc_server_handling_seconds_count{grpc_type="unary"}
grpc_server_msg_received_total{grpc_type="unary"} grpc_server_msg_sent_total{grpc_method="Put"}
grpc_server_msg_received_total{grpc_method="Watch"}
grpc_server_msg_sent_total{grpc_method="LeaseKeepAlive"}
""".split()

# Each etcd member reads a key to learn the revision for its response to a compaction.
ETCD_ONLY = {"etcd_mvcc_range_total": 3}

# What the alerts and the dashboard of etcd's mixin select or group by. It must exist from the start.
MIXIN = """
etcd_server_has_leader etcd_server_leader_changes_seen_total etcd_server_proposals_failed_total
etcd_server_quota_backend_bytes etcd_mvcc_db_total_size_in_bytes
etcd_mvcc_db_total_size_in_use_in_bytes process_resident_memory_bytes
etcd_disk_wal_fsync_duration_seconds_bucket etcd_disk_backend_commit_duration_seconds_bucket
etcd_network_client_grpc_received_bytes_total etcd_network_client_grpc_sent_bytes_total
etcd_network_peer_received_bytes_total etcd_network_peer_sent_bytes_total
etcd_network_peer_sent_failures_total etcd_network_peer_round_trip_time_seconds_bucket
grpc_server_started_total{grpc_type="unary"}
grpc_server_handled_total{grpc_type="unary",grpc_code="Unavailable"}
grpc_server_handling_seconds_bucket{grpc_type="unary"}
grpc_server_started_total{grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"}
grpc_server_handled_total{grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"}
grpc_server_started_total{grpc_service="etcdserverpb.Lease",grpc_type="bidi_stream"}
grpc_server_handled_total{grpc_service="etcdserverpb.Lease",grpc_type="bidi_stream"}
""".split()


def parse_series(text):
    return text.split("{")[0], dict(re.findall(r'(\w+)="([^"]*)"', text))


class Scrapes:
    """The union of the files that match a pattern."""

    def __init__(self, directory, pattern):
        self.samples = []
        self.families = {}
        for file in directory.glob(pattern + ".prom"):
            for line in file.read_text().splitlines():
                if line.startswith("# TYPE "):
                    _, _, name, kind = line.split()
                    family = self.families.setdefault(
                        name, {"type": kind, "labels": set(), "buckets": set()}
                    )
                elif line and not line.startswith("#"):
                    series, value = line.rsplit(" ", 1)
                    name, labels = parse_series(series)
                    self.samples.append((name, labels, float(value)))
                    family["labels"].update(labels)
                    if "le" in labels:
                        family["buckets"].add(float(labels["le"]))

    def select(self, selector):
        wanted, matchers = parse_series(selector)
        return [
            value
            for name, labels, value in self.samples
            if name == wanted and matchers.items() <= labels.items()
        ]


def not_exported(page):
    """The patterns in the first column of the table of metrics that are not exported."""
    table = page.read_text().split("### Not exported")[1].split("\n#")[0]
    cells = re.findall(r"^\|([^|]*)", table, re.MULTILINE)
    return re.findall(r"`([^`]+)`", " ".join(cells))


def compare_families(directory, patterns):
    etcd = Scrapes(directory, "etcd-*").families
    balsa = Scrapes(directory, "balsa-*").families
    for name, family in sorted(etcd.items()):
        is_listed = any(fnmatch.fnmatch(name, pattern) for pattern in patterns)
        if is_listed == (name in balsa):
            yield f"{name} must be either exported or listed as not exported"
        elif not is_listed and family != balsa[name]:
            yield f"{name} is {family} in etcd, but {balsa[name]} in Balsa"
    print(f"   Balsa exports {len(etcd.keys() & balsa.keys())} of etcd's families")


def compare_values(directory):
    stages = {
        server: [Scrapes(directory, f"{server}-{stage}-*") for stage in ("before", "after")]
        for server in ("etcd", "balsa")
    }
    for selector in EQUAL:
        etcd, balsa = (
            sum(after.select(selector)) - sum(before.select(selector))
            for before, after in stages.values()
        )
        etcd -= ETCD_ONLY.get(selector, 0)
        print(f"   {etcd:5g} {balsa:5g}  {selector}")
        if etcd != balsa or not stages["balsa"][1].select(selector):
            yield f"{selector} changed by {etcd:g} in etcd, but by {balsa:g} in Balsa"


def check_mixin(directory):
    for member in (1, 2, 3):
        start = Scrapes(directory, f"balsa-before-{member}")
        yield from (f"member {member} lacks {each}" for each in MIXIN if not start.select(each))
    degraded = Scrapes(directory, "balsa-degraded-*")
    if not any(degraded.select("etcd_network_peer_sent_failures_total")):
        yield "the alert for a member that is down sees no failures"


def main(directory, page):
    problems = [
        *compare_families(directory, not_exported(page)),
        *compare_values(directory),
        *check_mixin(directory),
    ]
    for problem in problems:
        print("   DIFFERENT", problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(*map(pathlib.Path, sys.argv[1:])))
