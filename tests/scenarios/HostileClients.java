import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients that mean harm, and honest ones to see what becomes of them: for the scripts beside this
/// file, against members on this machine alone.
///
///     java HostileClients.java PORT WHAT [seconds=5] [clients=20] [period=60]
///
/// - `unfinished-bodies` sends requests of 2 MiB but for their last byte
/// - `many-fields` sends JSON of 2 MB with as many fields as fit, again and again
/// - `unread-answers` asks for the value of `large` over HTTP, and never reads
/// - `unread-ranges` asks for everything over one gRPC connection, 20 times for each client, and
///   never reads
/// - `unfinished-calls` begins 20 gRPC calls of 2 MiB on each connection, and ends none
/// - the names in [HostileStreams] begin calls that stay open, and never read
/// - `honest` writes and reads small values, and prints a line for each period (in seconds), and
///   one
///   for all
///
/// Each prints what it was answered, by status.
final class HostileClients {
    private static final int BODY_BYTES = 2 << 20;
    private static final int CALLS_PER_CLIENT = 20;
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

    private final int port;
    private final long end;
    private final CompletableFuture<Void> isOver;
    private final int clients;
    private final Map<String, AtomicInteger> answers = new ConcurrentHashMap<>();

    private HostileClients(int port, int seconds, int clients) {
        this.port = port;
        this.end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        this.isOver =
                new CompletableFuture<Void>().completeOnTimeout(null, seconds, TimeUnit.SECONDS);
        this.clients = clients;
    }

    public static void main(String[] arguments) throws Exception {
        var options = new TreeMap<>(Map.of("seconds", 5, "clients", 20, "period", 60));
        for (var option : Arrays.copyOfRange(arguments, 2, arguments.length)) {
            var words = option.split("=", 2);
            options.put(words[0], Integer.valueOf(words[1]));
        }
        var port = Integer.parseInt(arguments[0]);
        var all = new HostileClients(port, options.get("seconds"), options.get("clients"));
        switch (arguments[1]) {
            case "unfinished-bodies" -> all.each(all::leaveBodyUnfinished);
            case "many-fields" -> all.each(all::sendManyFields);
            case "unread-answers" -> all.each(all::readNoAnswer);
            case "unread-ranges" -> all.callWithoutReading();
            case "unfinished-calls" -> all.each(all::leaveCallsUnfinished);
            case "honest" -> {
                new Honest(all).run(options.get("period"));
                return;
            }
            default -> {
                var calls = HostileStreams.named(arguments[1]);
                all.each(() -> all.stay(calls));
            }
        }
        System.out.println(arguments[1] + ": " + new TreeMap<>(all.answers));
    }

    private void count(String answer) {
        answers.computeIfAbsent(answer, _ -> new AtomicInteger()).incrementAndGet();
    }

    private boolean isOver() {
        return isOver.isDone();
    }

    private int millisLeft() {
        return (int) Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis());
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private void each(Callable<String> client) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var i = 0; i < clients; i++) {
                threads.submit(() -> {
                    try {
                        count(client.call());
                    } catch (IOException cutOff) {
                        count("cut off");
                    }
                    return null;
                });
            }
        }
    }

    /// The status of the next answer, or what came instead until the end.
    private String status(Socket socket) throws IOException {
        return status(socket, millisLeft());
    }

    private static String status(Socket socket, int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        try {
            var start = new String(socket.getInputStream().readNBytes(12), ISO_8859_1);
            return start.length() < 12 ? "cut off" : start.substring(9);
        } catch (java.net.SocketTimeoutException _) {
            return "waits";
        }
    }

    private static byte[] post(String path, int bytes) {
        return "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n"
                .formatted(path, bytes)
                .getBytes(ISO_8859_1);
    }

    private String leaveBodyUnfinished() throws IOException {
        try (var socket = connect()) {
            try {
                socket.getOutputStream().write(post("/kv/unfinished", BODY_BYTES));
                var part = new byte[64 << 10];
                for (var left = BODY_BYTES - 1; left > 0; left -= part.length) {
                    socket.getOutputStream().write(part, 0, Math.min(left, part.length));
                }
            } catch (IOException _) {
                // Refused already: the answer is there to be read, or lost.
            }
            return status(socket);
        }
    }

    private String sendManyFields() throws IOException {
        var fields = new StringBuilder("{\"key\":\"a\",\"value\":\"b\"");
        for (var i = 0; fields.length() < 2_000_000; i++) {
            fields.append(",\"").append(i).append("\":1");
        }
        var body = fields.append('}').toString().getBytes(ISO_8859_1);
        var last = "none";
        do {
            try (var socket = connect()) {
                socket.getOutputStream().write(post("/kv/write", body.length));
                socket.getOutputStream().write(body);
                last = status(socket, (int) ANSWER_MAX.toMillis());
            } catch (IOException _) {
                last = "cut off";
            }
        } while (!isOver());
        return last;
    }

    private String readNoAnswer() throws Exception {
        try (var socket = new Socket()) {
            socket.setReceiveBufferSize(4_096);
            socket.connect(new java.net.InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.getOutputStream()
                    .write("GET /kv/large HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1));
            var status = status(socket);
            isOver.join();
            return status;
        }
    }

    private void callWithoutReading() throws Exception {
        // key and range_end are one zero byte each: everything.
        byte[] everything = {0, 0, 0, 0, 6, 0x0a, 1, 0, 0x12, 1, 0};
        try (var socket = connect()) {
            var out = greet(socket);
            for (var call = 0; call < clients * CALLS_PER_CLIENT; call++) {
                writeHead(out, 2 * call + 1, "/etcdserverpb.KV/Range");
                writeFrame(out, 0, 1, 2 * call + 1, everything);
                out.flush();
            }
            isOver.join();
            count("asked");
        } catch (IOException _) {
            count("cut off");
        }
    }

    private String leaveCallsUnfinished() throws Exception {
        var start = new byte[16_000];
        start[2] = (BODY_BYTES >> 16) - 1; // The length of a message of almost 2 MiB.
        try (var socket = connect()) {
            Thread.ofVirtual().start(() -> drain(socket));
            var out = greet(socket);
            for (var call = 0; call < CALLS_PER_CLIENT; call++) {
                writeHead(out, 2 * call + 1, "/etcdserverpb.KV/Put");
                writeFrame(out, 0, 0, 2 * call + 1, start);
                writeFrame(out, 0, 0, 2 * call + 1, new byte[16_000]);
                writeFrame(out, 0, 0, 2 * call + 1, new byte[16_000]);
                out.flush();
            }
            isOver.join();
            return "asked";
        }
    }

    private String stay(HostileStreams calls) throws Exception {
        try (var socket = connect()) {
            calls.begin(greet(socket));
            isOver.join();
            return "asked";
        }
    }

    private static void drain(Socket socket) {
        try {
            socket.getInputStream().transferTo(java.io.OutputStream.nullOutputStream());
        } catch (IOException _) {
            // It has ended.
        }
    }

    /// Begins HTTP/2: the preface, and settings of which there are none.
    private static DataOutputStream greet(Socket socket) throws IOException {
        var out = new DataOutputStream(new java.io.BufferedOutputStream(socket.getOutputStream()));
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        writeFrame(out, 4, 0, 0, new byte[0]);
        return out;
    }

    /// The headers of a call, each spelled out (RFC 7541 §6.2.2) but for those that have a number.
    static void writeHead(DataOutputStream out, int stream, String path) throws IOException {
        var block = new ByteArrayOutputStream();
        block.write(0x83); // :method POST
        block.write(0x86); // :scheme http
        block.write(0x04); // :path
        writeText(block, path);
        block.write(0x01); // :authority
        writeText(block, "x");
        for (var text : new String[] {"content-type", "application/grpc", "te", "trailers"}) {
            if (text.equals("content-type") || text.equals("te")) {
                block.write(0);
            }
            writeText(block, text);
        }
        writeFrame(out, 1, 4, stream, block.toByteArray());
    }

    private static void writeText(ByteArrayOutputStream block, String text) {
        block.write(text.length());
        block.writeBytes(text.getBytes(ISO_8859_1));
    }

    static void writeFrame(DataOutputStream out, int type, int flags, int stream, byte[] payload)
            throws IOException {
        out.writeShort(payload.length >> 8);
        out.write(payload.length);
        out.write(type);
        out.write(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    /// A few clients that do what clients do, one request after the other, twenty a second each.
    private static final class Honest {
        private static final long PAUSE_MILLIS = 50;

        private final HostileClients all;
        private long[] nanos = new long[1 << 16];
        private int count;
        private int errors;
        private int allErrors;
        private int allCount;

        Honest(HostileClients all) {
            this.all = all;
        }

        void run(int period) throws Exception {
            var ended = new Semaphore(0);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (var i = 0; i < all.clients; i++) {
                    var key = "/kv/honest-" + i;
                    threads.submit(() -> {
                        work(key);
                        ended.release();
                    });
                }
                while (!ended.tryAcquire(all.clients, period, TimeUnit.SECONDS)) {
                    System.out.println("period: " + report());
                }
            }
            System.out.println("rest: " + report());
            System.out.printf("honest: %d requests, %d errors%n", allCount, allErrors);
        }

        private void work(String key) {
            while (!all.isOver()) {
                try (var socket = all.connect()) {
                    socket.setSoTimeout((int) ANSWER_MAX.toMillis());
                    while (!all.isOver()) {
                        var value = "" + ThreadLocalRandom.current().nextInt();
                        ask(socket, "POST", key, value);
                        ask(socket, "GET", key, "");
                    }
                } catch (IOException failure) {
                    record(ANSWER_MAX.toNanos(), true, "" + failure);
                    pause();
                }
            }
        }

        private void ask(Socket socket, String method, String key, String body) throws IOException {
            var since = System.nanoTime();
            var head = "%s %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s";
            socket.getOutputStream()
                    .write(head.formatted(method, key, body.length(), body).getBytes(ISO_8859_1));
            var answer = read(socket);
            record(System.nanoTime() - since, !answer.startsWith("HTTP/1.1 200"), answer);
            pause();
        }

        /// One answer, whose length its head tells.
        private static String read(Socket socket) throws IOException {
            var head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                var next = socket.getInputStream().read();
                if (next < 0) {
                    throw new IOException("cut off after " + head);
                }
                head.append((char) next);
            }
            var length =
                    head.toString()
                            .toLowerCase()
                            .replaceAll("(?s).*content-length: (\\d+).*", "$1");
            var body = socket.getInputStream().readNBytes(Integer.parseInt(length));
            return head + new String(body, ISO_8859_1);
        }

        /// Until the next request is due, or all is over.
        private void pause() {
            all.isOver.copy().completeOnTimeout(null, PAUSE_MILLIS, TimeUnit.MILLISECONDS).join();
        }

        private synchronized void record(long took, boolean isError, String answer) {
            if (isError && errors++ < 3) {
                System.out.println("error: " + answer.replaceAll("\\s+", " "));
            }
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * count);
            }
            nanos[count++] = took;
        }

        /// What was seen since the last report.
        private synchronized String report() {
            Arrays.sort(nanos, 0, count);
            var text =
                    "requests=%d errors=%d p50_us=%d p99_us=%d max_us=%d"
                            .formatted(count, errors, at(0.5), at(0.99), at(1));
            allCount += count;
            allErrors += errors;
            count = 0;
            errors = 0;
            return text;
        }

        private long at(double part) {
            return count == 0 ? 0 : nanos[(int) Math.min(count - 1, part * count)] / 1_000;
        }
    }
}
