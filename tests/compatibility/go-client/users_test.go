package client

import (
	"errors"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func TestAuthRolesLimitWhatAUserMayDo(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	put(t, client, at+"a", "1")
	put(t, openRoot(t), "secret", "1")

	attempts := map[string]func() error{
		"read":          func() error { _, err := client.Get(within(t), "secret"); return err },
		"read all keys": func() error { _, err := client.Get(within(t), "", clientv3.WithPrefix()); return err },
		"write":         func() error { _, err := client.Put(within(t), "secret", "2"); return err },
		"delete":        func() error { _, err := client.Delete(within(t), "secret"); return err },
		"compare": func() error {
			_, err := client.Txn(within(t)).If(clientv3.Compare(clientv3.Value("secret"), "=", "1")).Commit()
			return err
		},
		"write in a transaction": func() error {
			_, err := client.Txn(within(t)).Then(clientv3.OpPut(at+"a", "2"), clientv3.OpPut("secret", "2")).Commit()
			return err
		},
		"add a user": func() error { _, err := client.UserAdd(within(t), "eve", "word"); return err },
	}
	for what, attempt := range attempts {
		t.Run(what, func(t *testing.T) {
			if err := attempt(); !errors.Is(err, rpctypes.ErrPermissionDenied) {
				t.Fatalf("is %v", err)
			}
		})
	}
	t.Run("watch", func(t *testing.T) {
		change := next(t, client.Watch(within(t), "secret"))
		if !change.Canceled || !strings.HasSuffix(change.Err().Error(), "etcdserver: permission denied") {
			t.Fatalf("is %v", change)
		}
	})
	expect(t, get(t, client, at, "a"), "a=1")
	expect(t, get(t, openRoot(t), "", "secret"), "secret=1")
}

func TestAuthRejectsAWrongPassword(t *testing.T) {
	if client, err := clientv3.New(settings(t, "ann", "guess")); !errors.Is(err, rpctypes.ErrAuthFailed) {
		t.Fatalf("is %v, %v", client, err)
	}
}

// Each change invalidates the tokens of all clients, which must log in again transparently.
func TestAuthClientsSurviveRoleChanges(t *testing.T) {
	root, client := openRoot(t), open(t)
	at := emptyPrefix(t, client)
	put(t, root, "shared", "1")
	for range 5 {
		if _, err := root.RoleGrantPermission(within(t), "app", "shared", "", clientv3.PermissionType(clientv3.PermRead)); err != nil {
			t.Fatal(err)
		}
		expect(t, get(t, client, "", "shared"), "shared=1")
		if _, err := root.RoleRevokePermission(within(t), "app", "shared", ""); err != nil {
			t.Fatal(err)
		}
		if _, err := client.Get(within(t), "shared"); !errors.Is(err, rpctypes.ErrPermissionDenied) {
			t.Fatalf("a read without the permission: %v", err)
		}
		put(t, client, at+"a", "1")
	}
}
