import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;

import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.HashKVResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseLeasesResponse;
import io.balsa.wire.etcd.LeaseStatus;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Sends the same random requests to etcd and to Balsa, and compares every response field by field.
///
///     java Differential.java ETCD_PORT BALSA_PORT REQUESTS SEED
///
/// Both must be empty and have no other clients. Exits with 1 at the first difference.
final class Differential {
    private static final int WATCH_EVERY = 500;
    private static final int PRINT_EVERY = 50_000;
    private static final long TIMEOUT_SECONDS = 60;

    /// A sentinel: a watch that delivers it has delivered all earlier events.
    private static final ByteString LAST = RandomRequests.bytes("\u00ff\u00ff\u00ff");

    private static final ByteString NO_END = RandomRequests.bytes("\0");

    private final List<Server> servers;
    private final RandomRequests requests;
    private long watched = 1;
    private int rejected;

    private Differential(List<Server> servers, RandomRequests requests) {
        this.servers = servers;
        this.requests = requests;
    }

    public static void main(String[] arguments) {
        var servers =
                Stream.of(arguments[0], arguments[1])
                        .map(port -> new Server(Integer.parseInt(port)))
                        .toList();
        var count = Integer.parseInt(arguments[2]);
        var seed = Long.parseLong(arguments[3]);
        System.out.println("seed " + seed);
        var run = new Differential(servers, new RandomRequests(seed));
        for (var number = 1; number <= count; number++) {
            run.request(number);
            if (number % WATCH_EVERY == 0) {
                run.watch(number);
            }
            if (number % PRINT_EVERY == 0) {
                System.out.println(number + " requests");
            }
        }
        System.out.printf(
                "%d requests, %d of them rejected: all responses are equal%n", count, run.rejected);
        System.exit(0);
    }

    private void request(int number) {
        var request = requests.next();
        var pending =
                List.of(servers.getFirst().send(awaited(request)), servers.getLast().send(request));
        var responses = pending.stream().map(response -> comparable(response.join())).toList();
        compare(number, request, responses);
        var header = responses.getFirst().header();
        if (header == null) {
            rejected++;
            return;
        }
        requests.learn(header.getRevision());
        if (request instanceof CompactionRequest compaction) {
            requests.learnCompaction(compaction.getRevision());
        }
    }

    /// Compares all events since the last comparison, unfiltered and with random watch options.
    private void watch(int number) {
        var last = PutRequest.newBuilder().setKey(LAST).build();
        var marks = servers.stream().map(server -> server.send(last)).toList();
        marks.forEach(mark -> requests.learn(mark.join().header().getRevision()));
        var from = Math.max(watched + 1, requests.firstWatchable());
        watched = requests.revision();

        var everything =
                WatchCreateRequest.newBuilder()
                        .setKey(NO_END)
                        .setRangeEnd(NO_END)
                        .setStartRevision(from)
                        .setPrevKv(true)
                        .build();
        var all =
                compareWatch(
                        number,
                        everything,
                        events -> events.getLast().getKv().getModRevision() == watched);
        var some = requests.watch(from);
        var count = all.stream().filter(event -> shows(some, event)).count();
        if (count > 0) {
            compareWatch(number, some, events -> events.size() >= count);
        }
    }

    private List<Event> compareWatch(
            int number, WatchCreateRequest create, Predicate<List<Event>> isAll) {
        var seen = servers.stream().map(server -> server.watch(create, isAll)).toList();
        var events = seen.stream().map(CompletableFuture::join).toList();
        compare(number, create, events.stream().map(Response::ofEvents).toList());
        return events.getFirst();
    }

    private static boolean shows(WatchCreateRequest create, Event event) {
        var kv = event.getKv();
        return RandomRequests.isIn(kv.getKey(), create.getKey(), create.getRangeEnd())
                && kv.getModRevision() >= create.getStartRevision()
                && !create.getFiltersValueList().contains(event.getTypeValue());
    }

    private static void compare(int number, Message request, List<Response> responses) {
        if (!responses.getFirst().equals(responses.getLast())) {
            System.out.printf(
                    "%nrequest %d, %s:%n%s%netcd returned:%n%s%nBalsa returned:%n%s%n",
                    number,
                    request.getDescriptorForType().getName(),
                    TextFormat.printer().printToString(request),
                    responses.getFirst(),
                    responses.getLast());
            System.exit(1);
        }
    }

    /// The response without the fields that always differ.
    private static Response comparable(Response response) {
        if (response.message() == null) {
            return response;
        }
        var message = response.message().toBuilder();
        var field = message.getDescriptorForType().findFieldByName("header");
        message.setField(
                field,
                response.header().toBuilder()
                        .clearClusterId()
                        .clearMemberId()
                        .clearRaftTerm()
                        .build());
        return switch (message) {
            // The two requests are not simultaneous, and etcd returns the keys in any order.
            case LeaseTimeToLiveResponse.Builder lease -> {
                var keys = new ArrayList<>(lease.getKeysList());
                keys.sort(ByteString.unsignedLexicographicalComparator());
                yield new Response(
                        lease.setTTL(Math.min(lease.getTTL(), 1))
                                .clearKeys()
                                .addAllKeys(keys)
                                .build(),
                        "");
            }
            // Leases are ordered by expiry, and some expire at the same time.
            case LeaseLeasesResponse.Builder leases -> {
                var ids = new ArrayList<>(leases.getLeasesList());
                ids.sort(Comparator.comparingLong(LeaseStatus::getID));
                yield new Response(leases.clearLeases().addAllLeases(ids).build(), "");
            }
            // etcd 3.4 does not set it.
            case HashKVResponse.Builder hash -> new Response(hash.clearHashRevision().build(), "");
            default -> new Response(message.build(), "");
        };
    }

    /// Until etcd has finished a compaction, its hash may include the compacted revisions.
    private static Message awaited(Message request) {
        return request instanceof CompactionRequest compaction
                ? compaction.toBuilder().setPhysical(true).build()
                : request;
    }

    /// A message, or an error without one.
    private record Response(Message message, String error) {
        static Response of(Throwable failure) {
            var status = Status.fromThrowable(failure);
            return new Response(null, status.getCode() + " " + status.getDescription());
        }

        static Response ofEvents(List<Event> events) {
            return new Response(WatchResponse.newBuilder().addAllEvents(events).build(), "");
        }

        ResponseHeader header() {
            if (message == null) {
                return null;
            }
            var field = message.getDescriptorForType().findFieldByName("header");
            return (ResponseHeader) message.getField(field);
        }

        @Override
        public String toString() {
            return message == null ? error : TextFormat.printer().printToString(message);
        }
    }

    /// A connection to etcd or to Balsa.
    private static final class Server {
        private static final Map<String, MethodDescriptor<?, ?>> METHODS = new HashMap<>();

        static {
            Stream.of(
                            KVGrpc.getServiceDescriptor(),
                            LeaseGrpc.getServiceDescriptor(),
                            MaintenanceGrpc.getServiceDescriptor())
                    .flatMap(service -> service.getMethods().stream())
                    .filter(method -> method.getType() != MethodType.SERVER_STREAMING)
                    .forEach(method -> METHODS.put(requestOf(method), method));
        }

        private static String requestOf(MethodDescriptor<?, ?> method) {
            var schema = (ProtoMethodDescriptorSupplier) method.getSchemaDescriptor();
            return schema.getMethodDescriptor().getInputType().getName();
        }

        private final ManagedChannel channel;

        Server(int port) {
            channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        }

        @SuppressWarnings("unchecked")
        CompletableFuture<Response> send(Message request) {
            var method =
                    (MethodDescriptor<Message, Message>)
                            METHODS.get(request.getDescriptorForType().getName());
            var options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var response = new CompletableFuture<Response>();
            var observer = new First(response);
            var call = channel.newCall(method, options);
            if (request instanceof LeaseKeepAliveRequest) {
                var stream = ClientCalls.asyncBidiStreamingCall(call, observer);
                stream.onNext(request);
                stream.onCompleted();
            } else {
                ClientCalls.asyncUnaryCall(call, request, observer);
            }
            return response;
        }

        /// Completes with the events of a watch once `isAll` accepts them.
        CompletableFuture<List<Event>> watch(
                WatchCreateRequest create, Predicate<List<Event>> isAll) {
            var all = new CompletableFuture<List<Event>>();
            var events = new ArrayList<Event>();
            var stream =
                    WatchGrpc.newStub(channel)
                            .watch(
                                    new StreamObserver<>() {
                                        @Override
                                        public void onNext(WatchResponse response) {
                                            events.addAll(response.getEventsList());
                                            if (response.getCanceled()) {
                                                all.completeExceptionally(
                                                        new AssertionError("ended: " + response));
                                            } else if (!events.isEmpty() && isAll.test(events)) {
                                                all.complete(List.copyOf(events));
                                            }
                                        }

                                        @Override
                                        public void onError(Throwable failure) {
                                            all.completeExceptionally(failure);
                                        }

                                        @Override
                                        public void onCompleted() {}
                                    });
            stream.onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
            return all.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((_, _) -> stream.onError(Status.CANCELLED.asException()));
        }
    }

    /// Takes the first message of a response, or its error.
    private record First(CompletableFuture<Response> response) implements StreamObserver<Message> {
        @Override
        public void onNext(Message message) {
            response.complete(new Response(message, ""));
        }

        @Override
        public void onError(Throwable failure) {
            response.complete(Response.of(failure));
        }

        @Override
        public void onCompleted() {}
    }
}
