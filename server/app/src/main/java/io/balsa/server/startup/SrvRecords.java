package io.balsa.server.startup;

import io.balsa.server.service.join.InitialCluster;
import io.balsa.server.service.membership.PeerUrls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;

/// Reads the members of a cluster from the DNS SRV records that etcd defines.
///
/// @param server the DNS server, as in `dns://10.0.0.53`; `dns:` for those of the system
record SrvRecords(String server) {
    /// The system property is the JDK's own way to choose another server.
    static SrvRecords ofSystem() {
        return new SrvRecords(System.getProperty(Context.PROVIDER_URL, "dns:"));
    }

    /// The members, each named by its address, because the records have no names.
    ///
    /// A failed query is an error, even if the other one has succeeded: initial members that saw
    /// different lists would never agree on their cluster.
    ///
    /// @param suffix distinguishes clusters in one domain; empty for none
    /// @throws IOException if there are no records
    InitialCluster members(String domain, String suffix) throws IOException {
        var rest = (suffix.isEmpty() ? "" : "-" + suffix) + "._tcp." + domain;
        var members = new TreeMap<String, PeerUrls>();
        for (var target : targets("_etcd-server" + rest)) {
            members.put(target, new PeerUrls(List.of("http://" + target)));
        }
        for (var target : targets("_etcd-server-ssl" + rest)) {
            members.put(target, new PeerUrls(List.of("https://" + target)));
        }
        if (members.isEmpty()) {
            throw new IOException(
                    "the DNS has no SRV records for _etcd-server-ssl%s or _etcd-server%s"
                            .formatted(rest, rest));
        }
        return new InitialCluster(members);
    }

    /// As `host:port`.
    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // DNS records are text, never Java objects.
    private List<String> targets(String name) throws IOException {
        var environment = new Hashtable<String, String>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, server);
        environment.put("com.sun.jndi.dns.timeout.retries", "2");
        try {
            var dns = new InitialDirContext(environment);
            try {
                var records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
                return records == null ? List.of() : targets(Collections.list(records.getAll()));
            } finally {
                dns.close();
            }
        } catch (NameNotFoundException _) {
            return List.of();
        } catch (NamingException failure) {
            throw new IOException(
                    "cannot query the DNS for %s: %s".formatted(name, failure.getMessage()),
                    failure);
        }
    }

    /// A record reads `priority weight port target.`.
    private static List<String> targets(List<?> records) {
        var targets = new ArrayList<String>();
        for (var record : records) {
            var fields = record.toString().toLowerCase(Locale.ROOT).split(" ", -1);
            targets.add(fields[3].replaceFirst("\\.$", "") + ":" + fields[2]);
        }
        return targets;
    }
}
