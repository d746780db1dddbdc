package client

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"os"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// answerMax is how long any call may take, and any wait.
const answerMax = 30 * time.Second

// usersAreOn says that the script beside this has made the users root and ann, who may use the keys below app/.
var usersAreOn = os.Getenv("USERS") == "on"

// open connects to the members that ENDPOINTS names, with commas between them: over TLS with CA_FILE, and as ann when
// there are users.
func open(t *testing.T) *clientv3.Client {
	t.Helper()
	return openAs(t, "ann", "word")
}

// openOne connects to a single member. The concurrency package reads at a revision that other members may not have yet.
func openOne(t *testing.T, number int) *clientv3.Client {
	t.Helper()
	client := open(t)
	endpoints := client.Endpoints()
	client.SetEndpoints(endpoints[number%len(endpoints)])
	return client
}

// openRoot connects as one who may do everything.
func openRoot(t *testing.T) *clientv3.Client {
	t.Helper()
	return openAs(t, "root", "secret")
}

func openAs(t *testing.T, user, password string) *clientv3.Client {
	t.Helper()
	client, err := clientv3.New(settings(t, user, password))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

func settings(t *testing.T, user, password string) clientv3.Config {
	t.Helper()
	config := clientv3.Config{Endpoints: strings.Split(os.Getenv("ENDPOINTS"), ","), DialTimeout: answerMax}
	if file := os.Getenv("CA_FILE"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		authorities := x509.NewCertPool()
		if !authorities.AppendCertsFromPEM(pem) {
			t.Fatalf("%s holds no certificate", file)
		}
		config.TLS = &tls.Config{RootCAs: authorities}
	}
	if usersAreOn {
		config.Username, config.Password = user, password
	}
	return config
}

// within ends what a test waits for in vain.
func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), answerMax)
	t.Cleanup(cancel)
	return ctx
}

// folder is where a test has its keys. It is empty at first.
func folder(t *testing.T, client *clientv3.Client) string {
	t.Helper()
	prefix := "app/" + t.Name() + "/"
	if _, err := client.Delete(within(t), prefix, clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	return prefix
}

// put returns the revision of the write.
func put(t *testing.T, kv clientv3.KV, key, value string, options ...clientv3.OpOption) int64 {
	t.Helper()
	answer, err := kv.Put(within(t), key, value, options...)
	if err != nil {
		t.Fatal(err)
	}
	return answer.Header.Revision
}

// get returns the pairs as "key=value", with spaces between them and without the prefix of the keys.
func get(t *testing.T, kv clientv3.KV, prefix, key string, options ...clientv3.OpOption) string {
	t.Helper()
	answer, err := kv.Get(within(t), prefix+key, options...)
	if err != nil {
		t.Fatal(err)
	}
	return show(prefix, answer.Kvs)
}

func show(prefix string, pairs []*mvccpb.KeyValue) string {
	var texts []string
	for _, pair := range pairs {
		texts = append(texts, strings.TrimPrefix(string(pair.Key), prefix)+"="+string(pair.Value))
	}
	return strings.Join(texts, " ")
}

func expect(t *testing.T, found, wanted string) {
	t.Helper()
	if found != wanted {
		t.Fatalf("is %q, and should be %q", found, wanted)
	}
}

// next waits for something that is sent.
func next[T any](t *testing.T, from <-chan T) T {
	t.Helper()
	select {
	case value, open := <-from:
		if !open {
			t.Fatal("nothing more is sent")
		}
		return value
	case <-time.After(answerMax):
		t.Fatalf("nothing is sent within %s", answerMax)
	}
	panic("unreachable")
}

// events returns a function that waits for the next event of a watch. An answer may hold several.
func events(t *testing.T, changes clientv3.WatchChan) func() *clientv3.Event {
	var waiting []*clientv3.Event
	return func() *clientv3.Event {
		t.Helper()
		for len(waiting) == 0 {
			change := next(t, changes)
			if change.Err() != nil {
				t.Fatal(change.Err())
			}
			waiting = change.Events
		}
		event := waiting[0]
		waiting = waiting[1:]
		return event
	}
}
