package io.balsa.embedded.example;

import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.embedded.EmbeddedMember;

import java.nio.file.Path;

public class Reports {
    public static void main(String[] arguments) throws Exception {
        try (var member = EmbeddedMember.start(Path.of(arguments[0]))) {
            var keys = member.client().keys();
            keys.putIfAbsent("reports", "0");
            try (var lock = member.client().recipes().lock("report").acquire()) {
                var number = Integer.parseInt(keys.text("reports").orElseThrow()) + 1;
                var written = Operation.put("reports", "" + number);
                keys.commit(Transaction.when(lock.stillHeld()).then(written));
                System.out.println("report " + number);
            }
        }
    }
}
