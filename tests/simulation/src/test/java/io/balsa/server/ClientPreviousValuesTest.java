package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.AsyncKeys;
import io.balsa.client.Bytes;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.users.Permission;
import io.balsa.simulator.network.CallObserver;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;

/// The Java client requests previous key-values only if its caller does.
class ClientPreviousValuesTest {
    private static final Bytes KEY = Bytes.of("a");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final ClientOptions options = ClientOptions.of(members.alone().address());

    @Test
    void aPutDoesNotRequestThePreviousKeyValue() {
        var puts = observePuts();
        var keys = members.client().javaClient(options).asyncKeys();

        members.await(keys.put("a", "1"));
        members.await(keys.putKeepingLease(KEY, Bytes.of("2")));

        assertThat(puts).extracting(PutRequest::getPrevKv).containsExactly(false, false);
    }

    @Test
    void aWriteOnlyUserPutsAndDeletes() {
        var keys = writeOnlyKeys();

        members.await(keys.put("a", "1"));
        members.await(keys.putKeepingLease(KEY, Bytes.of("2")));

        assertThat(members.await(keys.delete(KeyRange.of(KEY))).count()).isEqualTo(1);
    }

    @Test
    void aWriteOnlyUserPutsAndDeletesInTransactions() {
        var keys = writeOnlyKeys();

        for (var write :
                List.of(
                        Operation.put("a", "1"),
                        Operation.putKeepingLease(KEY, Bytes.of("2")),
                        Operation.delete("a"))) {
            assertThat(members.await(keys.commit(Transaction.of(write))).succeeded()).isTrue();
        }
    }

    @Test
    void getAndPutRequiresReadPermission() {
        var keys = writeOnlyKeys();

        assertThatThrownBy(() -> members.await(keys.getAndPut("a", "1")))
                .hasMessageContaining("permission denied");
    }

    @Test
    void aReadBeforeAWriteInATransactionReturnsThePreviousKeyValue() {
        var keys = members.client().javaClient(options).asyncKeys();
        members.await(keys.put("a", "1"));
        var put = Transaction.of(Operation.get("a"), Operation.put("a", "2"));
        var delete = Transaction.of(Operation.get("a"), Operation.delete("a"));

        assertThat(members.await(keys.commit(put)).page(0).first().map(KeyValue::text))
                .hasValue("1");
        assertThat(members.await(keys.commit(delete)).page(0).first().map(KeyValue::text))
                .hasValue("2");
    }

    private AsyncKeys writeOnlyKeys() {
        var users = members.client().javaClient(options).asyncUsers();
        var writer = new Login("writer", "word");
        members.await(users.add(new Login("root", "secret")));
        members.await(users.grantRole("root", "root"));
        members.await(users.add(writer));
        members.await(users.addRole("writers"));
        members.await(users.grant("writers", Permission.Type.WRITE, KeyRange.of(KEY)));
        members.await(users.grantRole("writer", "writers"));
        members.await(users.enable());
        return members.client().javaClient(options.withLogin(writer)).asyncKeys();
    }

    private List<PutRequest> observePuts() {
        var puts = new ArrayList<PutRequest>();
        var observer =
                new CallObserver() {
                    @Override
                    public void onRequest(Object request) {
                        if (request instanceof PutRequest put) {
                            puts.add(put);
                        }
                    }
                };
        members.cluster().clientNetwork().observe(_ -> observer);
        return puts;
    }
}
