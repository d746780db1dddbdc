import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.port.ClientPort;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientPortLimits;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.testing.integration.TestServiceGrpc;
import io.grpc.testing.integration.TestServiceImpl;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/// Serves gRPC's standard test service on a [ClientPort], until its standard input ends.
final class InteropServer {
    private InteropServer() {}

    /// @param args the port
    public static void main(String[] args) throws IOException {
        var address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
        var trusted = new Classification("", true, Reserve.NONE);
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var port =
                        new ClientPort(
                                ClientPortLimits.defaults(),
                                new Ledger(1 << 30),
                                (_, _) -> trusted,
                                new CallCounts())) {
            var service = TestServiceGrpc.bindService(new TestServiceImpl(timer));
            BindableService echoingMetadata =
                    () -> ServerInterceptors.intercept(service, TestServiceImpl.interceptors());
            var handlers =
                    new ClientPort.Handlers(
                            List.of(echoingMetadata),
                            _ -> CompletableFuture.completedStage(HttpResponse.text(200, "")));
            port.listen(new ClientPort.Listener(address, handlers, null, false));
            System.in.readAllBytes();
        }
    }
}
