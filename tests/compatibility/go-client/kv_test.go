package client

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/leasing"
	"go.etcd.io/etcd/client/v3/mirror"
	"go.etcd.io/etcd/client/v3/namespace"
	"go.etcd.io/etcd/client/v3/ordering"
)

func TestKeysHaveAHistory(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	first := put(t, client, at+"a", "1")
	put(t, client, at+"a", "2")
	put(t, client, at+"b", "3")
	put(t, client, at+"c", "4")

	expect(t, get(t, client, at, "a"), "a=2")
	expect(t, get(t, client, at, "a", clientv3.WithRev(first)), "a=1")
	expect(t, get(t, client, at, "", clientv3.WithPrefix()), "a=2 b=3 c=4")
	expect(t, get(t, client, at, "a", clientv3.WithRange(at+"c")), "a=2 b=3")
	expect(t, get(t, client, at, "", clientv3.WithPrefix(), clientv3.WithLimit(2),
		clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortDescend)), "c=4 b=3")
	expect(t, get(t, client, at, "", clientv3.WithPrefix(), clientv3.WithMinModRev(first+2)), "b=3 c=4")

	response, err := client.Delete(within(t), at+"a", clientv3.WithRange(at+"c"), clientv3.WithPrevKV())
	if err != nil {
		t.Fatal(err)
	}
	expect(t, show(at, response.PrevKvs), "a=2 b=3")
	expect(t, get(t, client, at, "", clientv3.WithPrefix()), "c=4")
}

func TestTransactions(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	transfer := func() string {
		response, err := client.Txn(within(t)).
			If(clientv3.Compare(clientv3.CreateRevision(at+"a"), "=", 0)).
			Then(clientv3.OpPut(at+"a", "1"), clientv3.OpGet(at+"a")).
			Else(clientv3.OpTxn(
				[]clientv3.Cmp{clientv3.Compare(clientv3.Value(at+"a"), "=", "1")},
				[]clientv3.Op{clientv3.OpPut(at+"a", "2", clientv3.WithPrevKV())},
				[]clientv3.Op{clientv3.OpDelete(at + "a")})).
			Commit()
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(response.Succeeded) + " " + get(t, client, at, "a")
	}
	expect(t, transfer(), "true a=1")
	expect(t, transfer(), "false a=2")
	expect(t, transfer(), "false ")

	_, err := client.Txn(within(t)).Then(clientv3.OpPut(at+"a", "1"), clientv3.OpPut(at+"a", "2")).Commit()
	if !errors.Is(err, rpctypes.ErrDuplicateKey) {
		t.Fatalf("a key that is written twice: %v", err)
	}
}

func TestWatchIncludesPreviousValues(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	first := put(t, client, at+"a", "1")
	change := events(t, client.Watch(within(t), at, clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithRev(first)))
	put(t, client, at+"a", "2")
	if _, err := client.Delete(within(t), at+"a"); err != nil {
		t.Fatal(err)
	}
	if event := change(); !event.IsCreate() || event.PrevKv != nil {
		t.Fatalf("the first event is %v", event)
	}
	if event := change(); !event.IsModify() || string(event.PrevKv.Value) != "1" {
		t.Fatalf("the second event is %v", event)
	}
	if event := change(); event.Type != clientv3.EventTypeDelete || string(event.PrevKv.Value) != "2" {
		t.Fatalf("the third event is %v", event)
	}
}

func TestWatchReportsProgress(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	// Progress requests go to the streams of this context.
	ctx := within(t)
	changes := client.Watch(ctx, at+"a", clientv3.WithCreatedNotify())
	next(t, changes)
	other := put(t, client, at+"b", "1")
	for {
		if err := client.RequestProgress(ctx); err != nil {
			t.Fatal(err)
		}
		change := next(t, changes)
		if !change.IsProgressNotify() {
			t.Fatalf("not a progress notification: %v", change)
		}
		if change.Header.Revision >= other {
			return
		}
	}
}

func TestCompactionCancelsOnlyWatchesThatNeedTheHistory(t *testing.T) {
	client := openOne(t, 1)
	at := emptyPrefix(t, client)
	old := put(t, client, at+"a", "1")
	current := events(t, client.Watch(within(t), at+"a", clientv3.WithRev(old)))
	expect(t, string(current().Kv.Value), "1")
	last := put(t, client, at+"a", "2")
	if _, err := openRoot(t).Compact(within(t), last, clientv3.WithCompactPhysical()); err != nil {
		t.Fatal(err)
	}

	// Watches are not linearizable. After this read, their member has applied the compaction.
	if _, err := client.Get(within(t), at+"a", clientv3.WithRev(old)); !errors.Is(err, rpctypes.ErrCompacted) {
		t.Fatalf("a read at revision %d: %v", old, err)
	}
	change := next(t, client.Watch(within(t), at+"a", clientv3.WithRev(old)))
	if !errors.Is(change.Err(), rpctypes.ErrCompacted) || change.CompactRevision != last {
		t.Fatalf("a watch from revision %d ends with %v, compacted at %d, not %d",
			old, change.Err(), change.CompactRevision, last)
	}
	put(t, client, at+"a", "3")
	expect(t, string(current().Kv.Value), "2")
	expect(t, string(current().Kv.Value), "3")
}

func TestAKeyLivesAsLongAsItsLeaseIsKeptAlive(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	lease, err := client.Grant(within(t), 3)
	if err != nil {
		t.Fatal(err)
	}
	written := put(t, client, at+"a", "1", clientv3.WithLease(lease.ID))
	keeping, stop := context.WithCancel(within(t))
	kept, err := client.KeepAlive(keeping, lease.ID)
	if err != nil {
		t.Fatal(err)
	}
	// One each second.
	for range 6 {
		next(t, kept)
	}
	expect(t, get(t, client, at, "a"), "a=1")
	left, err := client.TimeToLive(within(t), lease.ID, clientv3.WithAttachedKeys())
	if err != nil || left.TTL <= 0 || len(left.Keys) != 1 {
		t.Fatalf("the lease: %v, %v", left, err)
	}

	stop()
	event := events(t, client.Watch(within(t), at+"a", clientv3.WithRev(written+1)))()
	if event.Type != clientv3.EventTypeDelete {
		t.Fatalf("the first event is %v", event)
	}
	if _, err := client.KeepAliveOnce(within(t), lease.ID); !errors.Is(err, rpctypes.ErrLeaseNotFound) {
		t.Fatalf("a renewal of a lease that has expired: %v", err)
	}
}

func TestNamespace(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	kv := namespace.NewKV(client, at)
	first := put(t, kv, "a", "1")
	expect(t, get(t, client, at, "", clientv3.WithPrefix()), "a=1")
	expect(t, get(t, kv, "", "", clientv3.WithPrefix()), "a=1")
	watcher := namespace.NewWatcher(client, at)
	defer watcher.Close()
	change := events(t, watcher.Watch(within(t), "", clientv3.WithPrefix(), clientv3.WithRev(first)))
	expect(t, string(change().Kv.Key), "a")
}

func TestReadsNeverGoBack(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	kv := ordering.NewKV(client, ordering.NewOrderViolationSwitchEndpointClosure(client))
	last := int64(0)
	for i := range 200 {
		put(t, kv, at+"a", fmt.Sprint(i))
		response, err := kv.Get(within(t), at+"a", clientv3.WithSerializable())
		if err != nil {
			t.Fatal(err)
		}
		if response.Header.Revision < last {
			t.Fatalf("revision %d after %d", response.Header.Revision, last)
		}
		last = response.Header.Revision
	}
}

func TestMirror(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	// More than the syncer reads at a time.
	const keyCount = 2500
	for first := 0; first < keyCount; first += 100 {
		var puts []clientv3.Op
		for i := first; i < first+100; i++ {
			puts = append(puts, clientv3.OpPut(fmt.Sprintf("%s%04d", at, i), "1"))
		}
		if _, err := client.Txn(within(t)).Then(puts...).Commit(); err != nil {
			t.Fatal(err)
		}
	}
	syncer := mirror.NewSyncer(client, at, 0)
	pages, errs := syncer.SyncBase(within(t))
	found := 0
	for page := range pages {
		found += len(page.Kvs)
	}
	if err := <-errs; err != nil || found != keyCount {
		t.Fatalf("%d keys, %v", found, err)
	}
	update := events(t, syncer.SyncUpdates(within(t)))
	put(t, client, at+"new", "2")
	expect(t, string(update().Kv.Key), at+"new")
}

func TestLeasingCacheSeesTheChangesOfOthers(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	one, closeOne, err := leasing.NewKV(open(t), at+"leases/")
	if err != nil {
		t.Fatal(err)
	}
	defer closeOne()
	two, closeTwo, err := leasing.NewKV(open(t), at+"leases/")
	if err != nil {
		t.Fatal(err)
	}
	defer closeTwo()
	for i := range 10 {
		put(t, two, at+"a", fmt.Sprint(i))
		expect(t, get(t, one, at, "a"), fmt.Sprintf("a=%d", i))
		expect(t, get(t, one, at, "a"), fmt.Sprintf("a=%d", i))
	}
}

func TestClientLearnsTheMembers(t *testing.T) {
	client := open(t)
	if err := client.Sync(within(t)); err != nil {
		t.Fatal(err)
	}
	at := emptyPrefix(t, client)
	for _, endpoint := range client.Endpoints() {
		status, err := client.Status(within(t), endpoint)
		if err != nil || status.Leader == 0 {
			t.Fatalf("the status of %s: %v, %v", endpoint, status, err)
		}
	}
	put(t, client, at+"a", "1")
	expect(t, get(t, client, at, "a"), "a=1")
}
