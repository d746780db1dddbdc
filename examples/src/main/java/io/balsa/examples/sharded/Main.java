package io.balsa.examples.sharded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs a host of the store, or a client.
public final class Main {
    private static final String USAGE =
            """
            usage: serve ID HOSTS HTTP_PORT DIRECTORY [PRIORITY]
                   get HTTP_PORTS KEY
                   load HTTP_PORTS COUNT\
            """;

    private Main() {}

    public static void main(String[] words) throws IOException, InterruptedException {
        switch (words.length == 0 ? "" : words[0] + "/" + words.length) {
            case "serve/5" -> serve(words, 100);
            case "serve/6" -> serve(words, Integer.parseInt(words[5]));
            case "get/3" -> {
                try (var client = new Client(ports(words[1]))) {
                    System.out.println(client.read(words[2]).orElse("no such key"));
                }
            }
            case "load/3" -> load(ports(words[1]), Integer.parseInt(words[2]));
            default -> {
                System.err.println(USAGE);
                System.exit(2);
            }
        }
    }

    private static List<Integer> ports(String list) {
        return Stream.of(list.split(",", -1)).map(Integer::valueOf).toList();
    }

    private static void serve(String[] words, int priority) throws IOException {
        var id = Long.parseLong(words[1]);
        try (var store = new ShardedStore(id, words[2], Path.of(words[4]), priority);
                var unused = new HttpApi(store, Integer.parseInt(words[3]))) {
            Runtime.getRuntime().addShutdownHook(new Thread(store::close));
            store.host().termination().join();
        }
    }

    /// Writes `count` keys, then checks that none is lost.
    private static void load(List<Integer> ports, int count)
            throws IOException, InterruptedException {
        try (var client = new Client(ports)) {
            for (var i = 1; i <= count; i++) {
                client.put("key-" + i, "value-" + i);
                if (i % 1_000 == 0) {
                    System.out.printf("wrote %,d keys%n", i);
                }
            }
            for (var i = 1; i <= count; i++) {
                if (!client.read("key-" + i).equals(Optional.of("value-" + i))) {
                    throw new IOException("key-%d is lost".formatted(i));
                }
            }
            System.out.printf("read all %,d keys back%n", count);
        }
    }
}
