package client

import (
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// sessionSeconds is short, so that keep-alives are part of the tests.
const sessionSeconds = 5

func session(t *testing.T) *concurrency.Session {
	t.Helper()
	s, err := concurrency.NewSession(open(t), concurrency.WithTTL(sessionSeconds))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func TestKeysAreDeletedWithTheirSession(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	s := session(t)
	put(t, client, at+"a", "1", clientv3.WithLease(s.Lease()))
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	expect(t, get(t, client, at, "a"), "")
	select {
	case <-s.Done():
	case <-within(t).Done():
		t.Fatal("the session did not close")
	}
}

func TestTheMutexIsExclusive(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	put(t, client, at+"count", "0")
	const contenders, rounds = 5, 20
	var holders atomic.Int32
	contend := func(mutex *concurrency.Mutex) error {
		if err := mutex.Lock(within(t)); err != nil {
			return err
		}
		if others := holders.Add(1) - 1; others != 0 {
			return fmt.Errorf("%d others hold the mutex, too", others)
		}
		response, err := client.Get(within(t), at+"count")
		if err != nil {
			return err
		}
		count, err := strconv.Atoi(string(response.Kvs[0].Value))
		if err != nil {
			return err
		}
		write, err := client.Txn(within(t)).If(mutex.IsOwner()).
			Then(clientv3.OpPut(at+"count", strconv.Itoa(count+1))).Commit()
		if err != nil || !write.Succeeded {
			return fmt.Errorf("the holder does not own the mutex: %v, %v", write, err)
		}
		holders.Add(-1)
		return mutex.Unlock(within(t))
	}
	var contending sync.WaitGroup
	for range contenders {
		mutex := concurrency.NewMutex(session(t), at+"mutex")
		contending.Go(func() {
			for range rounds {
				if err := contend(mutex); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	contending.Wait()
	expect(t, get(t, client, at, "count"), fmt.Sprintf("count=%d", contenders*rounds))
}

func TestTryLockDoesNotWait(t *testing.T) {
	at := emptyPrefix(t, open(t))
	one, two := concurrency.NewMutex(session(t), at), concurrency.NewMutex(session(t), at)
	if err := one.TryLock(within(t)); err != nil {
		t.Fatal(err)
	}
	if err := two.TryLock(within(t)); !errors.Is(err, concurrency.ErrLocked) {
		t.Fatalf("the second TryLock: %v", err)
	}
	if err := one.Unlock(within(t)); err != nil {
		t.Fatal(err)
	}
	if err := two.TryLock(within(t)); err != nil {
		t.Fatal(err)
	}
}

func TestTheMutexIsReleasedWhenItsLeaseExpires(t *testing.T) {
	at := emptyPrefix(t, open(t))
	holder := session(t)
	if err := concurrency.NewMutex(holder, at).Lock(within(t)); err != nil {
		t.Fatal(err)
	}
	// No more keep-alives: the lease expires.
	holder.Orphan()
	if err := concurrency.NewMutex(session(t), at).Lock(within(t)); err != nil {
		t.Fatal(err)
	}
}

func TestElection(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	one, two := concurrency.NewElection(session(t), at), concurrency.NewElection(session(t), at)
	if _, err := one.Leader(within(t)); !errors.Is(err, concurrency.ErrElectionNoLeader) {
		t.Fatalf("the leader before the first campaign: %v", err)
	}
	if err := one.Campaign(within(t), "one"); err != nil {
		t.Fatal(err)
	}
	leaders := concurrency.NewElection(session(t), at).Observe(within(t))
	expect(t, string(next(t, leaders).Kvs[0].Value), "one")
	if err := one.Proclaim(within(t), "one again"); err != nil {
		t.Fatal(err)
	}
	expect(t, string(next(t, leaders).Kvs[0].Value), "one again")

	won := make(chan error, 1)
	go func() { won <- two.Campaign(within(t), "two") }()
	candidate := events(t, client.Watch(within(t), at, clientv3.WithPrefix(), clientv3.WithRev(one.Rev()+1)))
	for string(candidate().Kv.Value) != "two" {
	}
	select {
	case err := <-won:
		t.Fatalf("the second candidate won while the first was the leader: %v", err)
	default:
	}
	if err := one.Resign(within(t)); err != nil {
		t.Fatal(err)
	}
	if err := next(t, won); err != nil {
		t.Fatal(err)
	}
	expect(t, string(next(t, leaders).Kvs[0].Value), "two")
	if err := one.Proclaim(within(t), "one"); !errors.Is(err, concurrency.ErrElectionNotLeader) {
		t.Fatalf("a proclamation after resigning: %v", err)
	}
}

func TestConcurrentTransfersKeepTheSum(t *testing.T) {
	const accounts, clients, transfers, each = 5, 6, 25, 100
	for _, isolation := range []concurrency.Isolation{concurrency.SerializableSnapshot, concurrency.Serializable} {
		t.Run(fmt.Sprintf("isolation %d", isolation), func(t *testing.T) {
			client := openOne(t, 0)
			at := emptyPrefix(t, client)
			account := func(i int) string { return fmt.Sprintf("%s%d", at, i%accounts) }
			for i := range accounts {
				put(t, client, account(i), strconv.Itoa(each))
			}
			// Every transfer sees all accounts, and so their sum.
			transfer := func(client *clientv3.Client, from, to int) error {
				_, err := concurrency.NewSTM(client, func(stm concurrency.STM) error {
					sum := 0
					balances := map[string]int{}
					for i := range accounts {
						balance, err := strconv.Atoi(stm.Get(account(i)))
						if err != nil {
							return err
						}
						balances[account(i)] = balance
						sum += balance
					}
					if sum != accounts*each {
						return fmt.Errorf("the sum is %d", sum)
					}
					stm.Put(account(from), strconv.Itoa(balances[account(from)]-1))
					stm.Put(account(to), strconv.Itoa(balances[account(to)]+1))
					return nil
				}, concurrency.WithIsolation(isolation), concurrency.WithAbortContext(within(t)))
				return err
			}
			var transferring sync.WaitGroup
			for first := range clients {
				own := openOne(t, first)
				transferring.Go(func() {
					for i := range transfers {
						if err := transfer(own, first+i, first+i+1+first%(accounts-1)); err != nil {
							t.Error(err)
							return
						}
					}
				})
			}
			transferring.Wait()
			if err := transfer(client, 0, 1); err != nil {
				t.Fatal(err)
			}
		})
	}
}
