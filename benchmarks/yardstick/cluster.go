package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

type cluster struct {
	command, dir string
	port         int
	tls          mutualTLS
	members      []*exec.Cmd
	clients      []*clientv3.Client
	started      time.Duration
}

func (c *cluster) url(i, offset int) string {
	scheme := "http"
	if c.tls.client != nil {
		scheme = "https"
	}
	return fmt.Sprintf("%s://127.0.0.1:%d", scheme, c.port+10*i+offset)
}

func (c *cluster) client(endpoints ...string) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, TLS: c.tls.client, Logger: zap.NewNop()})
	must(err)
	return client
}

func (c *cluster) clientOfAll() *clientv3.Client {
	return c.client(c.url(0, 0), c.url(1, 0), c.url(2, 0))
}

func (c *cluster) launch(i int) {
	var all []string
	for k := range c.members {
		all = append(all, fmt.Sprint("m", k, "=", c.url(k, 1)))
	}
	words := append(strings.Fields(c.command), "--name", fmt.Sprint("m", i), "--data-dir", fmt.Sprint(c.dir, "/", i),
		"--listen-client-urls", c.url(i, 0), "--advertise-client-urls", c.url(i, 0), "--listen-peer-urls", c.url(i, 1),
		"--initial-advertise-peer-urls", c.url(i, 1), "--initial-cluster", strings.Join(all, ","))
	log, err := os.OpenFile(fmt.Sprint(c.dir, "/", i, ".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	must(err)
	m := exec.Command(words[0], append(words[1:], c.tls.flags...)...)
	m.Stdout, m.Stderr, m.SysProcAttr = log, log, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	must(m.Start())
	c.members[i] = m
}

// connect reconnects to member i until it serves a linearizable read, so that gRPC's backoff is not measured.
func (c *cluster) connect(i int) {
	for end := time.Now().Add(3 * time.Minute); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		client, timeout := c.client(c.url(i, 0)), 300*time.Millisecond
		if c.tls.client != nil {
			timeout = time.Second
		}
		ctx, cancel := context.WithTimeout(bg, timeout)
		_, err := client.Get(ctx, "x")
		cancel()
		if err == nil {
			c.clients[i] = client
			return
		}
		client.Close()
	}
	panic("no response from " + c.url(i, 0))
}

func start(command string, port, size int) *cluster {
	return startIn(scratch(), command, port, size, mutualTLS{})
}

func scratch() string {
	dir, err := os.MkdirTemp("", "yardstick")
	must(err)
	return dir
}

func startIn(dir, command string, port, size int, tls mutualTLS) *cluster {
	c, begin := &cluster{command: command, dir: dir, port: port, tls: tls}, time.Now()
	c.members, c.clients = make([]*exec.Cmd, size), make([]*clientv3.Client, size)
	for i := range size {
		c.launch(i)
	}
	for i := range size {
		c.connect(i)
	}
	c.started = time.Since(begin)
	return c
}

func (c *cluster) kill(i int) { c.members[i].Process.Kill(); c.members[i].Wait(); c.clients[i].Close() }

func (c *cluster) killAll() {
	for i := range c.members {
		c.kill(i)
	}
}

func (c *cluster) stop() {
	c.killAll()
	os.RemoveAll(c.dir)
}

func (c *cluster) cpuSeconds() (sum float64) {
	for _, m := range c.members {
		text, err := os.ReadFile(fmt.Sprint("/proc/", m.Process.Pid, "/stat"))
		if err != nil {
			continue // It was killed.
		}
		fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')'):]))
		for _, f := range fields[12:14] {
			ticks, _ := strconv.ParseFloat(f, 64)
			sum += ticks / 100
		}
	}
	return sum
}

// memory is the mean over the members of one line of /proc/PID/status, in MiB.
func (c *cluster) memory(line string) (mean float64) {
	for i := range c.members {
		mean += c.memberMemory(i, line) / float64(len(c.members))
	}
	return mean
}

func (c *cluster) memberMemory(i int, line string) float64 {
	text, _ := os.ReadFile(fmt.Sprint("/proc/", c.members[i].Process.Pid, "/status"))
	_, rest, _ := strings.Cut(string(text), line+":")
	kib, _ := strconv.ParseFloat(strings.Fields(rest + " 0")[0], 64)
	return kib / 1024
}

func (c *cluster) leader() int {
	for range 100 {
		for i, client := range c.clients {
			if s, err := client.Status(bg, c.url(i, 0)); err == nil && s.Leader == s.Header.MemberId {
				return i
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	panic("no leader")
}

// failover kills the leader, and returns the seconds until a put succeeds, and until the member is back.
func (c *cluster) failover() (gap, back float64) {
	i := c.leader()
	c.kill(i)
	begin := time.Now()
	for err := os.ErrClosed; err != nil && time.Since(begin) < time.Minute; {
		ctx, cancel := context.WithTimeout(bg, 100*time.Millisecond)
		_, err = c.clients[(i+1)%3].Put(ctx, "failover", "x")
		cancel()
	}
	gap, begin = time.Since(begin).Seconds(), time.Now()
	c.launch(i)
	c.connect(i)
	back = time.Since(begin).Seconds()
	time.Sleep(3 * time.Second)
	return gap, back
}
