package io.balsa.server.kernel.join;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.PeerUrls;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A list of members by name, like etcd's `--initial-cluster`.
///
/// The initial members of a new cluster number themselves in the order of their names, so they
/// agree on their ids however each list is ordered. To a member that joins, the list is only a set
/// of addresses to call.
public record InitialCluster(SortedMap<String, PeerUrls> members) {
    /// @throws IllegalArgumentException if two members share an address
    public InitialCluster {
        members = unmodifiableSortedMap(new TreeMap<>(members));
        var addresses = new HashSet<Address>();
        for (var urls : members.values()) {
            if (!addresses.add(urls.address())) {
                throw new IllegalArgumentException("two members are at " + urls.address());
            }
        }
    }

    /// Reads `a=http://10.0.0.1:2380,b=http://10.0.0.2:2380`. A name may have several URLs. It is
    /// empty where `etcdctl member add` prints a member that has not started.
    ///
    /// @throws IllegalArgumentException if `list` is invalid; the message says why
    public static InitialCluster parse(String list) {
        var urls = new TreeMap<String, List<String>>();
        for (var item : list.split(",", -1)) {
            var equals = item.indexOf('=');
            if (equals >= 0) {
                urls.computeIfAbsent(item.substring(0, equals).strip(), _ -> new ArrayList<>())
                        .add(item.substring(equals + 1).strip());
            } else if (!item.isBlank()) {
                throw new IllegalArgumentException(
                        "expected a list such as a=http://10.0.0.1:2380,b=…, not " + list);
            }
        }
        var members = new TreeMap<String, PeerUrls>();
        urls.forEach((name, each) -> members.put(name, new PeerUrls(each)));
        return new InitialCluster(members);
    }

    /// The id of a member, if the list is that of a new cluster.
    public MemberId idOf(String name) {
        return MemberId.of(members.headMap(name).size() + 1L);
    }

    /// The address of each member, if the list is that of a new cluster.
    public SortedMap<MemberId, Address> addresses() {
        var addresses = new TreeMap<MemberId, Address>();
        members.forEach((name, urls) -> addresses.put(idOf(name), urls.address()));
        return addresses;
    }
}
