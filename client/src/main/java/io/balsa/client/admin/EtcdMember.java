package io.balsa.client.admin;

import java.util.List;

/// An entry of etcd's member list.
///
/// @param name empty until the member has started
/// @param peerUrls such as `http://10.0.0.1:2380`
/// @param clientUrls such as `http://10.0.0.1:2379`; empty until the member has started
public record EtcdMember(
        long id, String name, List<String> peerUrls, List<String> clientUrls, boolean isLearner) {}
