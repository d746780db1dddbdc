package main

import (
	"context"
	"crypto/rand"
	"fmt"
	mrand "math/rand/v2"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func randomText(n int) string { b := make([]byte, n); rand.Read(b); return string(b) }

func within[T any](call func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(bg, 20*time.Second)
	defer cancel()
	return call(ctx)
}

func put(keys, bytes int) operation {
	pool := randomText(bytes + 1<<22)
	return func(client *clientv3.Client, _, _ int) error {
		at := mrand.IntN(1 << 22)
		_, err := within(func(ctx context.Context) (*clientv3.PutResponse, error) {
			return client.Put(ctx, fmt.Sprint("/k/", mrand.IntN(keys)), pool[at:at+bytes])
		})
		return err
	}
}

func get(options ...clientv3.OpOption) operation {
	return func(client *clientv3.Client, _, _ int) error {
		_, err := within(func(ctx context.Context) (*clientv3.GetResponse, error) {
			return client.Get(ctx, fmt.Sprint("/k/", mrand.IntN(10000)), options...)
		})
		return err
	}
}

func putsAndGets() operation {
	both := []operation{put(10000, 256), get()}
	return func(client *clientv3.Client, worker, of int) error { return both[worker%2](client, worker, of) }
}

// kubernetes is what three API servers do: updates guarded by a revision, of node leases (500 B, two of three)
// and pods (6 KiB), each seen by three watches with the previous value. It also counts the events.
func kubernetes(c *cluster) (operation, *atomic.Int64) {
	var events atomic.Int64
	for _, client := range c.clients {
		for _, prefix := range []string{"/registry/pods/", "/registry/leases/"} {
			changes := client.Watch(bg, prefix, clientv3.WithPrefix(), clientv3.WithPrevKV())
			go func() {
				for response := range changes {
					events.Add(int64(len(response.Events)))
					if response.Err() != nil && response.CompactRevision > 0 {
						fmt.Println("  watch ended:", c.command, response.Err())
					}
				}
			}()
		}
	}
	pool, revisions := randomText(1<<22+6144), make([]atomic.Int64, 25600)
	return func(client *clientv3.Client, worker, of int) error {
		id, prefix, size := mrand.IntN(5120/of)*of+worker, "/registry/leases/kube-node-lease/node-", 500
		if mrand.IntN(3) == 0 {
			id, prefix, size = 5120+mrand.IntN(20480/of)*of+worker, "/registry/pods/default/pod-", 6144
		}
		key, at := fmt.Sprint(prefix, id), mrand.IntN(1<<22)
		r, err := within(func(ctx context.Context) (*clientv3.TxnResponse, error) {
			return client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", revisions[id].Load())).
				Then(clientv3.OpPut(key, pool[at:at+size])).Else(clientv3.OpGet(key)).Commit()
		})
		if err == nil && r.Succeeded {
			revisions[id].Store(r.Header.Revision)
		} else if err == nil {
			return fmt.Errorf("compare of %s failed", key)
		}
		return err
	}, &events
}

func listPods(client *clientv3.Client, _, _ int) error {
	for from, revision := "/registry/pods/", int64(0); ; {
		r, err := client.Get(bg, from, clientv3.WithRange("/registry/pods0"), clientv3.WithLimit(500), clientv3.WithRev(revision))
		if err != nil || !r.More {
			return err
		}
		if revision == 0 {
			revision = r.Header.Revision
		}
		from = string(r.Kvs[len(r.Kvs)-1].Key) + "\x00"
	}
}
