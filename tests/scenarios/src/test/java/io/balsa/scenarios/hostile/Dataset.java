package io.balsa.scenarios.hostile;

import static io.balsa.scenarios.hostile.Rpc.bytes;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.Permission;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.Channel;

/// The keys, users and roles that the cluster has before the first phase.
final class Dataset {
    static final String HONEST_PREFIX = "honest/";
    static final String HOSTILE_PREFIX = "hostile/";

    /// Its value is [#LARGE_VALUE_BYTES] times `a`.
    static final String LARGE_KEY = HOSTILE_PREFIX + "large";

    static final int LARGE_VALUE_BYTES = 600_000;

    /// 128 compares of its 2,000 keys are just over the default of `limits.txn_keys_max`.
    static final String COMPARED_PREFIX = HOSTILE_PREFIX + "compared/";

    private static final int COMPARED_KEYS = 2_000;

    /// Sorts first, so that its 1,000 values of 1 KB are what `GET /state` shows.
    static final String STATE_PREFIX = "data/";

    private static final int STATE_KEYS = 1_000;
    private static final int PUTS_PER_TXN = 100;
    private static final long TIMEOUT_SECONDS = 90;

    private Dataset() {}

    static void load(Channel member) {
        var kv = KVGrpc.newBlockingStub(member).withDeadlineAfter(TIMEOUT_SECONDS, SECONDS);
        kv.put(put(LARGE_KEY, "a".repeat(LARGE_VALUE_BYTES)));
        fill(kv, COMPARED_PREFIX, COMPARED_KEYS, "v");
        fill(kv, STATE_PREFIX, STATE_KEYS, "v".repeat(1_000));
    }

    static void enableAuthentication(Channel member) {
        var auth = AuthGrpc.newBlockingStub(member).withDeadlineAfter(TIMEOUT_SECONDS, SECONDS);
        for (var user : User.values()) {
            var name = user.userName();
            auth.userAdd(
                    AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setPassword(user.password())
                            .build());
            auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
            auth.userGrantRole(
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
        }
        auth.roleGrantPermission(readWrite(User.HONEST, HONEST_PREFIX));
        auth.roleGrantPermission(readWrite(User.HOSTILE, HOSTILE_PREFIX));
        var zero = ByteString.copyFrom(new byte[1]);
        auth.roleGrantPermission(grant(User.READER, Permission.Type.READ, zero, zero));
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    static PutRequest put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    static RangeRequest range(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static void fill(KVGrpc.KVBlockingStub kv, String prefix, int keys, String value) {
        for (var first = 0; first < keys; first += PUTS_PER_TXN) {
            var txn = TxnRequest.newBuilder();
            for (var key = first; key < first + PUTS_PER_TXN; key++) {
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(prefix + key, value)));
            }
            kv.txn(txn.build());
        }
    }

    private static AuthRoleGrantPermissionRequest readWrite(User user, String prefix) {
        return grant(user, Permission.Type.READWRITE, bytes(prefix), Rpc.prefixEnd(prefix));
    }

    private static AuthRoleGrantPermissionRequest grant(
            User user, Permission.Type type, ByteString key, ByteString end) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(user.userName())
                .setPerm(Permission.newBuilder().setPermType(type).setKey(key).setRangeEnd(end))
                .build();
    }
}
