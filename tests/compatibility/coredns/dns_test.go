package coredns

import (
	"context"
	"fmt"
	"os"
	"reflect"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/coredns/caddy"
	"github.com/coredns/coredns/core/dnsserver"
	_ "github.com/coredns/coredns/plugin/bind"
	_ "github.com/coredns/coredns/plugin/etcd"
	"github.com/miekg/dns"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	replySeconds = 10
	// Longer than run.sh waits before it kills a member.
	queryDuration = 12 * time.Second
)

// zone is a DNS server for the records in the cluster, and a client that writes them.
type zone struct {
	t       *testing.T
	address string
	client  *clientv3.Client
}

// serve starts CoreDNS with its etcd plugin, reading from the comma-separated ENDPOINTS.
func serve(t *testing.T) *zone {
	t.Helper()
	endpoints := strings.Split(os.Getenv("ENDPOINTS"), ",")
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	deleteRecords(t, client)
	t.Cleanup(func() { deleteRecords(t, client) })

	dnsserver.Quiet = true
	corefile := fmt.Sprintf(`.:0 {
  bind 127.0.0.1
  etcd balsa.test 10.in-addr.arpa {
    endpoint %s
  }
}`, strings.Join(endpoints, " "))
	server, err := caddy.Start(caddy.CaddyfileInput{Contents: []byte(corefile), ServerTypeName: "dns"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		server.ShutdownCallbacks()
		server.Stop()
	})
	return &zone{t, server.Servers()[0].LocalAddr().String(), client}
}

func deleteRecords(t *testing.T, client *clientv3.Client) {
	if _, err := client.Delete(within(t), "/skydns/", clientv3.WithPrefix()); err != nil {
		t.Error(err)
	}
}

func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), replySeconds*time.Second)
	t.Cleanup(cancel)
	return ctx
}

func (z *zone) write(key, record string, options ...clientv3.OpOption) {
	z.t.Helper()
	if _, err := z.client.Put(within(z.t), "/skydns/"+key, record, options...); err != nil {
		z.t.Fatal(err)
	}
}

// query returns the response code, and the sorted records without their names.
func (z *zone) query(name string, kind uint16) (string, []string) {
	z.t.Helper()
	client := dns.Client{Timeout: replySeconds * time.Second}
	response, _, err := client.Exchange(new(dns.Msg).SetQuestion(name, kind), z.address)
	if err != nil {
		z.t.Fatal(err)
	}
	var records []string
	for _, record := range response.Answer {
		records = append(records, strings.TrimPrefix(record.String(), record.Header().String()))
	}
	sort.Strings(records)
	return dns.RcodeToString[response.Rcode], records
}

func (z *zone) expect(name string, kind uint16, records ...string) {
	z.t.Helper()
	if code, found := z.query(name, kind); code != "NOERROR" || !reflect.DeepEqual(found, records) {
		z.t.Fatalf("%s %s is %s %v, want %v", name, dns.TypeToString[kind], code, found, records)
	}
}

func TestAddresses(t *testing.T) {
	z := serve(t)
	z.write("test/balsa/web/a", `{"host":"10.0.0.1"}`)
	z.write("test/balsa/web/b", `{"host":"10.0.0.2"}`)
	z.write("test/balsa/website", `{"host":"10.0.0.3"}`)
	z.expect("web.balsa.test.", dns.TypeA, "10.0.0.1", "10.0.0.2")
	z.expect("b.web.balsa.test.", dns.TypeA, "10.0.0.2")
}

func TestServices(t *testing.T) {
	z := serve(t)
	z.write("test/balsa/db/a", `{"host":"10.0.0.1","port":5432,"priority":1}`)
	z.write("test/balsa/db/b", `{"host":"10.0.0.2","port":5433,"priority":2}`)
	z.expect("db.balsa.test.", dns.TypeSRV, "1 100 5432 a.db.balsa.test.", "2 100 5433 b.db.balsa.test.")
}

func TestReverse(t *testing.T) {
	z := serve(t)
	z.write("arpa/in-addr/10/0/0/1", `{"host":"web.balsa.test"}`)
	z.expect("1.0.0.10.in-addr.arpa.", dns.TypePTR, "web.balsa.test.")
}

func TestChangesAreVisibleImmediately(t *testing.T) {
	z := serve(t)
	for i := 1; i <= 100; i++ {
		host := fmt.Sprintf("10.0.0.%d", i)
		z.write("test/balsa/web", fmt.Sprintf(`{"host":%q}`, host))
		z.expect("web.balsa.test.", dns.TypeA, host)
	}
	deleteRecords(t, z.client)
	if code, records := z.query("web.balsa.test.", dns.TypeA); code != "NXDOMAIN" {
		t.Fatalf("a deleted name is %s %v", code, records)
	}
}

func TestARecordIsDeletedWithItsLease(t *testing.T) {
	z := serve(t)
	lease, err := z.client.Grant(within(t), 3600)
	if err != nil {
		t.Fatal(err)
	}
	z.write("test/balsa/web", `{"host":"10.0.0.1"}`, clientv3.WithLease(lease.ID))
	z.expect("web.balsa.test.", dns.TypeA, "10.0.0.1")
	if _, err := z.client.Revoke(within(t), lease.ID); err != nil {
		t.Fatal(err)
	}
	if code, records := z.query("web.balsa.test.", dns.TypeA); code != "NXDOMAIN" {
		t.Fatalf("a name whose lease was revoked is %s %v", code, records)
	}
}

func TestQueriesKeepSucceeding(t *testing.T) {
	z := serve(t)
	z.write("test/balsa/web", `{"host":"10.0.0.1"}`)
	queries := 0
	for until := time.Now().Add(queryDuration); time.Now().Before(until); queries++ {
		z.expect("web.balsa.test.", dns.TypeA, "10.0.0.1")
		time.Sleep(5 * time.Millisecond)
	}
	t.Logf("%d queries succeeded", queries)
}
