package io.balsa.wire.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;

import io.etcd.jetcd.api.Auth;
import io.etcd.jetcd.api.ElectionOuterClass;
import io.etcd.jetcd.api.JetcdProto;
import io.etcd.jetcd.api.Kv;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares our copy of etcd's contract with the one that jetcd, an independent client, was built
/// from. jetcd's is older: what it lacks is listed here, and everything else must match.
class ContractTest {
    private static final List<FileDescriptor> OURS =
            List.of(
                    KeyValueProto.getDescriptor(),
                    HeaderProto.getDescriptor(),
                    KvProto.getDescriptor(),
                    WatchProto.getDescriptor(),
                    LeaseProto.getDescriptor(),
                    ClusterProto.getDescriptor(),
                    AuthProto.getDescriptor(),
                    AuthServiceProto.getDescriptor(),
                    MaintenanceProto.getDescriptor(),
                    LockProto.getDescriptor(),
                    ElectionProto.getDescriptor());

    private static final List<FileDescriptor> THEIRS =
            List.of(
                    Kv.getDescriptor(),
                    Auth.getDescriptor(),
                    JetcdProto.getDescriptor(),
                    io.etcd.jetcd.api.lock.JetcdProto.getDescriptor(),
                    ElectionOuterClass.getDescriptor());

    @Test
    void sharedFieldsMatch() {
        var theirs = fields(THEIRS);
        var ours = fields(OURS);
        var both = new TreeSet<>(ours.keySet());
        both.retainAll(theirs.keySet());

        assertThat(both).hasSizeGreaterThan(70);
        for (var name : both) {
            assertThat(ours.get(name)).as(name).isEqualTo(theirs.get(name));
        }
    }

    @Test
    void sharedMessagesLackNoField() {
        var known =
                OURS.stream().flatMap(ContractTest::messages).map(Descriptor::getFullName).toList();
        var missing = new TreeSet<>(fields(THEIRS).keySet());
        missing.removeIf(field -> !known.contains(field.substring(0, field.lastIndexOf('.'))));
        missing.removeAll(fields(OURS).keySet());

        assertThat(missing).isEmpty();
    }

    @Test
    void additionsComeFromLaterEtcdVersions() {
        var newer = new TreeSet<>(fields(OURS).keySet());
        newer.removeAll(fields(THEIRS).keySet());

        assertThat(newer)
                .containsExactly(
                        "authpb.User.options",
                        "authpb.UserAddOptions.no_password",
                        "etcdserverpb.AuthStatusResponse.authRevision",
                        "etcdserverpb.AuthStatusResponse.enabled",
                        "etcdserverpb.AuthStatusResponse.header",
                        "etcdserverpb.AuthUserAddRequest.hashedPassword",
                        "etcdserverpb.AuthUserAddRequest.options",
                        "etcdserverpb.AuthUserChangePasswordRequest.hashedPassword",
                        "etcdserverpb.Compare.lease",
                        "etcdserverpb.DowngradeInfo.enabled",
                        "etcdserverpb.DowngradeInfo.targetVersion",
                        "etcdserverpb.DowngradeRequest.action",
                        "etcdserverpb.DowngradeRequest.version",
                        "etcdserverpb.DowngradeResponse.header",
                        "etcdserverpb.DowngradeResponse.version",
                        "etcdserverpb.HashKVResponse.hash_revision",
                        "etcdserverpb.LeaseLeasesResponse.header",
                        "etcdserverpb.LeaseLeasesResponse.leases",
                        "etcdserverpb.LeaseStatus.ID",
                        "etcdserverpb.MemberListRequest.linearizable",
                        "etcdserverpb.RangeStreamResponse.range_response",
                        "etcdserverpb.SnapshotResponse.version",
                        "etcdserverpb.StatusResponse.dbSizeQuota",
                        "etcdserverpb.StatusResponse.downgradeInfo",
                        "etcdserverpb.StatusResponse.storageVersion",
                        "etcdserverpb.WatchCreateRequest.fragment",
                        "etcdserverpb.WatchCreateRequest.watch_id",
                        "etcdserverpb.WatchResponse.fragment");
    }

    @Test
    void sharedConstantsMatch() {
        var ours = constants(OURS);
        ours.remove("etcdserverpb.AlarmType.CORRUPT");
        ours.keySet().removeIf(name -> name.startsWith("etcdserverpb.DowngradeRequest."));
        ours.remove("etcdserverpb.Compare.CompareTarget.LEASE");

        assertThat(constants(THEIRS)).containsAllEntriesOf(ours);
    }

    @Test
    void sharedMethodsMatch() {
        var theirs = methods(THEIRS);
        var ours = methods(OURS);
        ours.remove("etcdserverpb.KV.RangeStream"); // etcd 3.7
        ours.remove("etcdserverpb.Lease.LeaseLeases"); // etcd 3.3
        ours.remove("etcdserverpb.Cluster.MemberPromote"); // etcd 3.4
        ours.remove("etcdserverpb.Auth.AuthStatus"); // etcd 3.5
        ours.remove("etcdserverpb.Maintenance.Downgrade"); // etcd 3.5

        assertThat(ours).hasSize(44);
        ours.forEach((name, method) -> assertThat(method).as(name).isEqualTo(theirs.get(name)));
    }

    private static Stream<Descriptor> messages(FileDescriptor file) {
        return file.getMessageTypes().stream();
    }

    private static Map<String, String> fields(List<FileDescriptor> files) {
        return files.stream()
                .flatMap(ContractTest::messages)
                .flatMap(message -> message.getFields().stream())
                .collect(described(ContractTest::describe));
    }

    private static String describe(FieldDescriptor field) {
        var type =
                switch (field.getJavaType()) {
                    case MESSAGE -> field.getMessageType().getFullName();
                    case ENUM -> field.getEnumType().getFullName();
                    default -> field.getType().name();
                };
        var oneof = field.getContainingOneof();
        return "%s%s = %d%s"
                .formatted(
                        field.isRepeated() ? "repeated " : "",
                        type,
                        field.getNumber(),
                        oneof == null ? "" : " in " + oneof.getName());
    }

    private static Map<String, Integer> constants(List<FileDescriptor> files) {
        return files.stream()
                .flatMap(file ->
                        Stream.concat(
                                file.getEnumTypes().stream(),
                                messages(file).flatMap(m -> m.getEnumTypes().stream())))
                .flatMap(type -> type.getValues().stream())
                .collect(
                        Collectors.toMap(
                                each -> each.getType().getFullName() + "." + each.getName(),
                                EnumValueDescriptor::getNumber));
    }

    private static Map<String, String> methods(List<FileDescriptor> files) {
        return files.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .collect(described(ContractTest::describe));
    }

    private static String describe(MethodDescriptor method) {
        return "%s%s returns %s%s"
                .formatted(
                        method.isClientStreaming() ? "stream " : "",
                        method.getInputType().getFullName(),
                        method.isServerStreaming() ? "stream " : "",
                        method.getOutputType().getFullName());
    }

    private static <D extends GenericDescriptor> Collector<D, ?, Map<String, String>> described(
            Function<D, String> description) {
        return Collectors.toMap(
                GenericDescriptor::getFullName, description, (a, b) -> a, TreeMap::new);
    }
}
