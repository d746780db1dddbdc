package io.balsa.kv.store;

import io.balsa.kv.store.command.Command.ChangeMember;
import io.balsa.kv.store.command.Command.ForgetMember;
import io.balsa.kv.store.command.Command.PublishMember;
import io.balsa.kv.store.command.Command.SetPeerUrls;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.StateHash;
import io.balsa.raft.model.MemberId;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The replicated attributes of the members. Changed on the apply thread, and readable on any.
final class MemberTable {
    private volatile SortedMap<MemberId, MemberAttributes> members = Collections.emptySortedMap();
    private long digest;

    SortedMap<MemberId, MemberAttributes> all() {
        return members;
    }

    void apply(ChangeMember change) {
        var changed = new TreeMap<>(members);
        var before = members.getOrDefault(change.member(), MemberAttributes.NONE);
        switch (change) {
            case PublishMember(var member, var name, var urls) ->
                    changed.put(member, new MemberAttributes(name, urls, before.peerUrls()));
            case SetPeerUrls(var member, var urls) ->
                    changed.put(
                            member, new MemberAttributes(before.name(), before.clientUrls(), urls));
            case ForgetMember(var member) -> changed.remove(member);
        }
        restore(changed);
    }

    void restore(SortedMap<MemberId, MemberAttributes> all) {
        members = Collections.unmodifiableSortedMap(all);
        digest = 0;
        // Unlike that of a record, the hash code of a string or a list is specified.
        all.forEach((member, attributes) -> {
            digest = StateHash.mix(digest, member.value());
            digest = StateHash.mix(digest, attributes.name().hashCode());
            digest = StateHash.mix(digest, attributes.clientUrls().hashCode());
            digest = StateHash.mix(digest, attributes.peerUrls().hashCode());
        });
    }

    /// 0 if the table is empty.
    long digest() {
        return digest;
    }
}
