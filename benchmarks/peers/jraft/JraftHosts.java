import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;

import io.balsa.benchmarks.group.contender.HostContender;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// SOFAJRaft as its own key-value store runs many groups: one RPC server and shared timers, and a
/// RocksDB log per group with fsync on every write.
public final class JraftHosts implements HostContender {
    /// Long enough that no leader changes under load, which would fail the benchmark's writes.
    private static final int ELECTION_MILLIS = 5_000;

    /// Each group preallocates four queues. With their default size, they would fill the heap.
    private static final int QUEUE_ENTRIES = 2_048;

    /// Its default pool rejects tasks when it is busy, after which a group never replicates again
    /// (https://github.com/sofastack/sofa-jraft/issues/1271). This one queues them.
    private static final ThreadPoolExecutor POOL =
            new ThreadPoolExecutor(16, 16, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());

    @Override
    public String name() {
        return "jraft";
    }

    @Override
    public Host start(Placement placement) throws Exception {
        JraftGroup.disableItsLogging();
        var peers = placement.ports().stream().map(port -> new PeerId("127.0.0.1", port)).toList();
        var self = peers.get(placement.id() - 1);
        var server = RaftRpcServerFactory.createRaftRpcServer(self.getEndpoint());
        server.init(null);
        var replicas = new ArrayList<Replica>();
        for (var group = 1; group <= placement.groups(); group++) {
            var options = JraftGroup.options(peers, placement.directory().resolve("" + group));
            options.setElectionTimeoutMs(ELECTION_MILLIS);
            options.getRaftOptions().setDisruptorBufferSize(QUEUE_ENTRIES);
            options.setSharedTimerPool(true);
            options.setSharedElectionTimer(true);
            options.setSharedVoteTimer(true);
            options.setSharedStepDownTimer(true);
            options.setSharedSnapshotTimer(true);
            ThreadPoolsFactory.registerThreadPool("group-" + group, POOL);
            var service = new RaftGroupService("group-" + group, self, options, server, true);
            replicas.add(new JraftReplica(service.start(false)));
        }
        return () -> replicas;
    }

    private record JraftReplica(Node node) implements Replica {
        @Override
        public boolean isLeader() {
            return node.isLeader();
        }

        @Override
        public void put(byte[] command, BiConsumer<Object, Throwable> done) {
            node.apply(new Task(ByteBuffer.wrap(command), new JraftGroup.Done(done)));
        }
    }
}
