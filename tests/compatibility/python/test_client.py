"""Tests of python-etcd3 against the comma-separated ENDPOINTS."""

import os
import threading
import unittest

import etcd3
import etcd3.locks

ENDPOINTS = os.environ["ENDPOINTS"].split(",")
# run.sh has created the users root and ann, who has access to the prefix app/.
AUTH_ENABLED = os.environ.get("USERS") == "on"
TIMEOUT_SECONDS = 30

etcd3.locks.Lock.lock_prefix = "app/locks/"


def connect(member=0, user="ann", password="word"):
    host, port = ENDPOINTS[member % len(ENDPOINTS)].split(":")
    login = {"user": user, "password": password} if AUTH_ENABLED else {}
    return etcd3.client(
        host=host, port=int(port), timeout=TIMEOUT_SECONDS, ca_cert=os.environ.get("CA_FILE"), **login
    )


class ClientTest(unittest.TestCase):
    def setUp(self):
        self.client = connect()
        self.addCleanup(self.client.close)
        self.prefix = f"app/{self._testMethodName}/"
        self.client.delete_prefix(self.prefix)

    def values(self, **options):
        return [value for value, _ in self.client.get_prefix(self.prefix, **options)]

    def test_keys(self):
        key = self.prefix + "a"
        self.assertEqual(self.client.get(key), (None, None))
        self.client.put(key, "1")
        self.assertEqual(self.client.put(key, b"\x00\xff", prev_kv=True).prev_kv.value, b"1")
        value, about = self.client.get(key)
        self.assertEqual((value, about.key, about.version), (b"\x00\xff", key.encode(), 2))
        self.assertFalse(self.client.put_if_not_exists(key, "2"))
        self.assertTrue(self.client.replace(key, b"\x00\xff", "3"))
        self.client.put(self.prefix + "b", "4")
        self.assertEqual(self.values(sort_order="descend"), [b"4", b"3"])
        self.assertTrue(self.client.delete(key))
        self.assertFalse(self.client.delete(key))
        self.assertEqual(self.values(), [b"4"])

    def test_transactions(self):
        key, ops = self.prefix + "a", self.client.transactions
        self.client.put(key, "1")

        def move(before, after):
            return self.client.transaction(
                compare=[ops.value(key) == before, ops.version(key) > 0],
                success=[ops.put(key, after), ops.get(key)],
                failure=[ops.get(key)],
            )

        succeeded, (_, kvs) = move("1", "2")
        self.assertEqual((succeeded, kvs[0][0]), (True, b"2"))
        succeeded, (kvs,) = move("1", "3")
        self.assertEqual((succeeded, kvs[0][0]), (False, b"2"))

    def test_watch(self):
        written = self.client.put(self.prefix + "a", "1").header.revision
        events, cancel = self.client.watch_prefix(self.prefix, start_revision=written, prev_kv=True)
        other = connect(1)
        self.addCleanup(other.close)
        other.put(self.prefix + "b", "2")
        other.delete(self.prefix + "a")
        seen = [next(events) for _ in range(3)]
        self.assertEqual(
            [(type(event).__name__, event.key[-1:], event.value, event.prev_value) for event in seen],
            [("PutEvent", b"a", b"1", b""), ("PutEvent", b"b", b"2", b""), ("DeleteEvent", b"a", b"", b"1")],
        )
        cancel()
        self.assertEqual(list(events), [])

    def test_watch_of_a_compacted_revision(self):
        root = connect(0, "root", "secret")
        self.addCleanup(root.close)
        old = self.client.put(self.prefix + "a", "1").header.revision
        last = self.client.put(self.prefix + "a", "2").header.revision
        root.compact(last)
        events, _ = self.client.watch(self.prefix + "a", start_revision=old)
        with self.assertRaises(etcd3.exceptions.RevisionCompactedError) as rejected:
            next(events)
        self.assertEqual(rejected.exception.compacted_revision, last)

    def test_lease(self):
        lease = self.client.lease(60)
        self.client.put(self.prefix + "a", "1", lease=lease)
        self.assertEqual([response.TTL for response in lease.refresh()], [60])
        self.assertEqual(lease.keys, [(self.prefix + "a").encode()])
        self.assertGreater(lease.remaining_ttl, 0)
        lease.revoke()
        self.assertEqual(self.values(), [])

    def test_the_lock_is_exclusive(self):
        contenders, rounds = 3, 5
        self.client.put(self.prefix + "count", "0")
        failures = []

        def contend(member):
            try:
                client = connect(member)
                for _ in range(rounds):
                    lock = client.lock("count", ttl=60)
                    # The client retries the lock when its key changes.
                    assert lock.acquire(timeout=TIMEOUT_SECONDS) and lock.is_acquired()
                    count = int(client.get(self.prefix + "count")[0])
                    client.put(self.prefix + "count", str(count + 1))
                    assert lock.release()
                client.close()
            except Exception as failure:
                failures.append(failure)

        threads = [threading.Thread(target=contend, args=[member]) for member in range(contenders)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(failures, [])
        self.assertEqual(self.values(), [b"%d" % (contenders * rounds)])

    @unittest.skipUnless(AUTH_ENABLED, "authentication is disabled")
    def test_permissions(self):
        for attempt in (lambda: self.client.get("secret"), lambda: self.client.put("secret", "1")):
            with self.assertRaisesRegex(Exception, "etcdserver: permission denied"):
                attempt()
        with self.assertRaisesRegex(Exception, "authentication failed, invalid user ID or password"):
            connect(password="guess")


if __name__ == "__main__":
    unittest.main(verbosity=2)
