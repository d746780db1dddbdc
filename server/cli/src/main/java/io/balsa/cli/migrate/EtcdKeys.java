package io.balsa.cli.migrate;

import com.google.protobuf.ByteString;

/// Keys with a meaning in etcd's requests.
final class EtcdKeys {
    /// The smallest key. As a range end, it means unbounded.
    static final ByteString FIRST = ByteString.copyFrom(new byte[1]);

    private EtcdKeys() {}

    /// The next key after this one.
    static ByteString after(ByteString key) {
        return key.concat(FIRST);
    }
}
