import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;

import io.balsa.junit.BalsaCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A SOFAJRaft node, whose RPCs use protobuf 3 and Netty 4.1.
class JRaftTest {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();

    private final CompletableFuture<Long> elected = new CompletableFuture<>();
    private final CompletableFuture<String> applied = new CompletableFuture<>();

    private final class Orders extends StateMachineAdapter {
        @Override
        public void onLeaderStart(long term) {
            elected.complete(term);
        }

        @Override
        public void onApply(Iterator entries) {
            entries.forEachRemaining(entry -> applied.complete(UTF_8.decode(entry).toString()));
        }
    }

    @Test
    void replicatesWhatItReadsFromBalsa(@TempDir Path directory) throws Exception {
        var self = new PeerId("127.0.0.1", freePort());
        var options = new NodeOptions();
        options.setFsm(new Orders());
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setInitialConf(new Configuration(List.of(self)));
        var group = new RaftGroupService("orders", self, options);
        var rpc = new CliClientServiceImpl();
        try {
            var node = group.start();
            elected.get(60, TimeUnit.SECONDS);
            var item = Shop.order(balsa.client(), "tea");
            node.apply(new Task(ByteBuffer.wrap(item.getBytes(UTF_8)), null));
            rpc.init(new CliOptions());
            RouteTable.getInstance().updateConfiguration("orders", options.getInitialConf());

            assertThat(applied.get(60, TimeUnit.SECONDS)).isEqualTo("tea");
            assertThat(RouteTable.getInstance().refreshLeader(rpc, "orders", 60_000).isOk())
                    .isTrue();
        } finally {
            rpc.shutdown();
            group.shutdown();
            group.join();
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
