/// The Java client with its relocated libraries. `io.balsa.client` is the package to start with.
module io.balsa.client {
    requires static transitive java.sql; // Only for FencedTable.
    requires static transitive org.jspecify;
    requires java.logging;
    requires java.naming;
    requires jdk.unsupported;
    requires org.slf4j;

    exports io.balsa.client;
    exports io.balsa.client.admin;
    exports io.balsa.client.recipes;
    exports io.balsa.client.users;

    uses io.balsa.shaded.io.grpc.LoadBalancerProvider;
    uses io.balsa.shaded.io.grpc.ManagedChannelProvider;
    uses io.balsa.shaded.io.grpc.NameResolverProvider;

    provides io.balsa.shaded.io.grpc.LoadBalancerProvider with
            io.balsa.shaded.io.grpc.internal.PickFirstLoadBalancerProvider;
    provides io.balsa.shaded.io.grpc.NameResolverProvider with
            io.balsa.shaded.io.grpc.internal.DnsNameResolverProvider;
}
