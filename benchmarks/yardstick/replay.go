package main

import (
	"cmp"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var (
	nodeCount  = flag.Int("nodes", 5000, "size of the Kubernetes cluster that is replayed")
	nodesOfB   = flag.Int("nodes-b", 0, "another size for the second server")
	replayTime = flag.Duration("replay", 20*time.Minute, "length of the replay, which has four compaction periods")
	stallTime  = flag.Duration("stall", 0, "how long the leader's disk hangs in the replay, instead of the other faults")
)

const (
	podsPerNode = 30
	// As an API server's limit on requests in flight.
	writesInFlightMax = 600
	window            = 10 * time.Second
	// When an API server restarts, and when the leader is killed.
	restartPart, killPart = 0.4, 0.65
)

// A replay is the load that a Kubernetes cluster puts on its store. Each second, it has for every 50 nodes: five renewals of
// node leases; one pod that is created, updated three times and deleted; and four events. A node's status changes every
// five minutes.
type replay struct {
	*cluster
	client                 *clientv3.Client
	pods, nodes, leases    []object
	eventLease             atomic.Int64
	begin                  time.Time
	slots                  chan struct{}
	writes                 sync.WaitGroup
	errors, watchProblems  atomic.Int64
	lock                   sync.Mutex
	millis                 [][]float64 // by window
	residentMiB, listTime  float64
	diskMiB                [4]float64 // the most in each compaction period
	cpuSecondsOfLostMember float64
}

// period is five minutes in a replay of twenty. Events live that long too, so that they level off; in Kubernetes, an hour.
func period() time.Duration { return *replayTime / 4 }

func (r *replay) fill(k kind, count int) []object {
	objects := make([]object, count)
	var next atomic.Int64
	var writers sync.WaitGroup
	for range 32 {
		writers.Go(func() {
			for n := next.Add(1) - 1; n < int64(count); n = next.Add(1) - 1 {
				o := &objects[n]
				o.key = k.key(int(n))
				r.errors.Add(int64(o.write(r.client, k.put(o))))
			}
		})
	}
	writers.Wait()
	return objects
}

// pace starts writes at a fixed rate. Their latency counts from when they were due.
func (r *replay) pace(perSecond float64, write func(n int) (errors int)) {
	for n := 0; ; n++ {
		due := time.Duration(float64(n) / perSecond * float64(time.Second))
		if due >= *replayTime {
			return
		}
		time.Sleep(due - time.Since(r.begin))
		r.slots <- struct{}{}
		r.writes.Go(func() {
			if time.Since(r.begin) < due+time.Minute { // Otherwise its client has given up.
				r.errors.Add(int64(write(n)))
			}
			<-r.slots
			r.lock.Lock()
			defer r.lock.Unlock()
			r.millis[due/window] = append(r.millis[due/window], (time.Since(r.begin)-due).Seconds()*1e3)
		})
	}
}

func (r *replay) update(k kind, objects []object) func(int) int {
	return func(n int) int {
		o := &objects[n%len(objects)]
		o.Lock()
		defer o.Unlock()
		return o.write(r.client, k.put(o))
	}
}

// writePod takes the next of five steps, each for another pod.
func (r *replay) writePod(n int) int {
	step, serial := n%5, len(r.pods)+n/5-n%5*len(r.pods)/1000
	o := &r.pods[serial%len(r.pods)]
	o.Lock()
	defer o.Unlock()
	if step == 0 {
		defer func() { o.key = pods.key(serial) }()
		return o.write(r.client, clientv3.OpDelete(o.key))
	}
	return o.write(r.client, pods.put(o))
}

func (r *replay) writeEvent(n int) int {
	o := &object{key: events.key(n)}
	return o.write(r.client, events.put(o, clientv3.WithLease(clientv3.LeaseID(r.eventLease.Load()))))
}

// grantEventLease is called for every thousand events, as by an API server.
func (r *replay) grantEventLease(int) int {
	lease, err := r.client.Grant(bg, int64((period() + time.Minute).Seconds()))
	if err != nil {
		return 1
	}
	r.eventLease.Store(int64(lease.ID))
	return 0
}

// at waits until this part of the replay has passed.
func (r *replay) at(part float64) {
	time.Sleep(time.Duration(part*float64(*replayTime)) - time.Since(r.begin))
}

// compact drops the history before the last period.
func (r *replay) compact() {
	for previous, k := int64(0), 0; k < 4; k++ {
		r.at(float64(k) / 4)
		now, err := r.client.Get(bg, "compact_rev_key")
		must(err)
		if previous > 0 {
			_, err = r.client.Compact(bg, previous)
			must(err)
		}
		previous = now.Header.Revision
	}
}

// disturb restarts the API server, and later kills the leader.
func (r *replay) disturb(server *apiServer) *apiServer {
	r.at(restartPart)
	if *stallTime > 0 {
		diskFault{times: 1, seconds: stallTime.Seconds()}.strike(r.cluster)
		return server
	}
	r.watchProblems.Add(server.cancelled.Load() + server.missed.Load())
	server.stop()
	server.client.Close()
	begin := time.Now()
	server = startAPIServer(r.clientOfAll())
	r.listTime = time.Since(begin).Seconds()

	r.at(killPart)
	leader, before := r.leader(), r.cpuSeconds()
	r.kill(leader)
	r.cpuSecondsOfLostMember = before - r.cpuSeconds()
	time.Sleep(window)
	r.launch(leader)
	r.connect(leader)
	return server
}

func (r *replay) sample() {
	for ; time.Since(r.begin) < *replayTime; time.Sleep(2 * time.Second) {
		quarter := min(3, time.Since(r.begin)/period())
		for i := range r.members {
			r.residentMiB = max(r.residentMiB, r.memberMemory(i, "VmHWM"))
			r.diskMiB[quarter] = max(r.diskMiB[quarter], diskMiB(fmt.Sprint(r.dir, "/", i)))
		}
	}
}

// report shows the progress, because a replay is long.
func (r *replay) report(server string) {
	const windows = int(time.Minute / window)
	for minute := 1; minute*windows < len(r.millis); minute++ {
		time.Sleep(time.Duration(minute)*time.Minute + window - time.Since(r.begin))
		r.lock.Lock()
		ended := slices.Concat(r.millis[(minute-1)*windows : minute*windows]...)
		r.lock.Unlock()
		if len(ended) > 0 {
			fmt.Fprintf(os.Stderr, "  %s, minute %d: %d writes have ended, p99 %.0f ms\n", server, minute, len(ended), p99(ended))
		}
	}
}

func diskMiB(dir string) (sum float64) {
	filepath.Walk(dir, func(_ string, file fs.FileInfo, err error) error {
		if err == nil {
			sum += float64(file.Sys().(*syscall.Stat_t).Blocks) * 512 / (1 << 20)
		}
		return nil
	})
	return sum
}

// runReplay returns its figures, and the p99 of the writes in each window.
func runReplay(name, command string, count int, secure mutualTLS) (figures []figure, timeline []float64) {
	dir := scratch()
	defer os.RemoveAll(dir)
	if *stallTime > 0 {
		defer mountDisks(dir)()
	}
	r := &replay{cluster: startIn(dir, command+" --quota-backend-bytes=8589934592", 24000, 3, secure)}
	defer r.killAll()
	r.client, r.slots = r.clientOfAll(), make(chan struct{}, writesInFlightMax)
	defer r.client.Close()
	r.millis = make([][]float64, (*replayTime+window-1)/window)
	r.nodes, r.leases, r.pods = r.fill(nodes, count), r.fill(nodeLeases, count), r.fill(pods, podsPerNode*count)
	r.grantEventLease(0)
	server := startAPIServer(r.clientOfAll())

	size, cpu := float64(count), r.cpuSeconds()
	r.begin = time.Now()
	var tasks sync.WaitGroup
	tasks.Go(func() { r.pace(size/10, r.update(nodeLeases, r.leases)) })
	tasks.Go(func() { r.pace(size/300, r.update(nodes, r.nodes)) })
	tasks.Go(func() { r.pace(size/10, r.writePod) })
	tasks.Go(func() { r.pace(size*4/50, r.writeEvent) })
	tasks.Go(func() { r.pace(max(size*4/50/1000, 1.0/60), r.grantEventLease) })
	tasks.Go(r.compact)
	tasks.Go(r.sample)
	tasks.Go(func() { r.report(name) })
	server = r.disturb(server)
	tasks.Wait()
	r.writes.Wait()
	cores := (r.cpuSeconds() + r.cpuSecondsOfLostMember - cpu) / time.Since(r.begin).Seconds()
	server.verify()
	server.stop()
	server.client.Close()

	for _, millis := range r.millis {
		timeline = append(timeline, p99(millis))
	}
	if *stallTime > 0 {
		begin := time.Duration(restartPart * float64(*replayTime))
		stalled := slices.Concat(r.millis[begin/window : (begin+*stallTime+window-1)/window]...)
		return []figure{
			{"with a stall, nodes", size},
			{"with a stall, p99 of a write before it, ms", p99(slices.Concat(r.millis[:begin/window]...))},
			{"with a stall, p99 of a write during it, ms", p99(stalled)},
			{"with a stall, writes that were repeated after an error", float64(r.errors.Load())},
			{"with a stall, cancelled watches and missed events", float64(server.cancelled.Load() + server.missed.Load())},
		}, timeline
	}
	all := slices.Concat(r.millis...)
	return []figure{
		{"nodes", size},
		{"writes per second", float64(len(all)) / replayTime.Seconds()},
		{"median write, ms", median(all)},
		{"p99 of a write, ms", p99(all)},
		{"writes that were repeated after an error", float64(r.errors.Load())},
		{"cancelled watches and missed events", float64(r.watchProblems.Load() + server.cancelled.Load() + server.missed.Load())},
		{"listing everything, s", r.listTime},
		{"CPU of three members, cores", cores},
		{"peak resident memory of a member, MiB", r.residentMiB},
		{"disk of a member in the third period, MiB", r.diskMiB[2]},
		{"disk of a member in the fourth period, MiB", r.diskMiB[3]},
	}, timeline
}

func compareReplays(a, b string) {
	dir := scratch()
	defer os.RemoveAll(dir)
	secure := newMutualTLS(dir)
	ofA, timelineOfA := runReplay("Balsa", a, *nodeCount, secure)
	ofB, timelineOfB := runReplay("etcd", b, cmp.Or(*nodesOfB, *nodeCount), secure)
	for i, each := range ofA {
		row("replay, "+each.name, each.value, ofB[i].value)
	}
	marks := []mark{{restartPart, "↑ an API server starts"}, {killPart, "↑ the leader is killed"}}
	if *stallTime > 0 {
		marks = []mark{{restartPart, "↑ the leader's disk hangs"}}
	}
	plot(fmt.Sprintf("Replay of %g nodes on Balsa and %g on etcd: p99 of the writes in each %v", ofA[0].value, ofB[0].value, window),
		*replayTime, marks, timelineOfA, timelineOfB)
}
