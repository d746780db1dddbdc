/// Certificates and keys from files, reloaded when they change.
module io.balsa.tls {
    requires static transitive org.jspecify;
    requires static io.netty.tcnative.classes.openssl;
    requires transitive io.netty.buffer;
    requires transitive io.netty.handler;
    requires transitive io.netty.transport;
    requires io.netty.codec;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires java.naming;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    exports io.balsa.tls;
    exports io.balsa.tls.netty;
}
