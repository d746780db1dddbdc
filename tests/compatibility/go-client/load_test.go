package client

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"
)

// These tests put honest load on one connection, which no limit may refuse.

// together runs `count` steps on `workers` goroutines, and fails with the first error.
func together(t *testing.T, workers, count int, step func(int) error) {
	t.Helper()
	var group sync.WaitGroup
	errors := make(chan error, workers)
	for worker := range workers {
		group.Go(func() {
			for i := worker; i < count; i += workers {
				if err := step(i); err != nil {
					errors <- err
					return
				}
			}
		})
	}
	group.Wait()
	if len(errors) > 0 {
		t.Fatalf("%d of %d failed, such as: %v", len(errors), workers, <-errors)
	}
}

// The client shares a stream only among contexts with the same metadata.
func ownStream(t *testing.T, number int) context.Context {
	return metadata.AppendToOutgoingContext(t.Context(), "stream", fmt.Sprint(number))
}

func TestLoadOfAStreamForEachWatch(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	var watches []clientv3.WatchChan
	for i := range 5000 {
		watches = append(watches, client.Watch(ownStream(t, i), at+"a"))
	}
	put(t, client, at+"a", "1")
	for _, watch := range watches {
		expect(t, string(events(t, watch)().Kv.Value), "1")
	}
}

func TestLoadOfSingleRenewals(t *testing.T) {
	client := openOne(t, 0)
	lease, err := client.Grant(within(t), 60)
	if err != nil {
		t.Fatal(err)
	}
	together(t, 32, 30_000, func(int) error {
		_, err := client.KeepAliveOnce(within(t), lease.ID)
		return err
	})
}

func TestLoadOfLargeValues(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	value := strings.Repeat("v", 1_000_000)
	together(t, 32, 32, func(i int) error {
		_, err := client.Put(within(t), fmt.Sprint(at, i), value)
		return err
	})
	together(t, 32, 32, func(i int) error {
		_, err := client.Put(within(t), fmt.Sprint(at, i), value, clientv3.WithPrevKV())
		return err
	})
	together(t, 256, 256, func(i int) error {
		_, err := client.Get(within(t), fmt.Sprint(at, i%32))
		return err
	})
	together(t, 32, 32, func(int) error {
		_, err := client.Get(within(t), at, clientv3.WithPrefix())
		return err
	})
}

func TestLoadOfLargeEvents(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	var watches []clientv3.WatchChan
	for i := range 200 {
		watches = append(watches, client.Watch(ownStream(t, i), at+"a", clientv3.WithPrevKV()))
	}
	value := strings.Repeat("v", 400_000)
	revisions := []int64{put(t, client, at+"a", value), put(t, client, at+"a", value)}
	for _, watch := range watches {
		next := events(t, watch)
		for _, revision := range revisions {
			expect(t, fmt.Sprint(next().Kv.ModRevision), fmt.Sprint(revision))
		}
	}
}

func TestLoadOfManyKeys(t *testing.T) {
	const batches, batchKeys = 12_000, 125
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	together(t, 16, batches, func(batch int) error {
		var puts []clientv3.Op
		for i := range batchKeys {
			puts = append(puts, clientv3.OpPut(fmt.Sprint(at, batch*batchKeys+i), "v"))
		}
		_, err := client.Txn(within(t)).Then(puts...).Commit()
		return err
	})
	all, err := client.Get(within(t), at, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		t.Fatal(err)
	}
	expect(t, fmt.Sprint(len(all.Kvs)), fmt.Sprint(batches*batchKeys))
}
