package io.balsa.server.net.http;

import com.fasterxml.jackson.databind.JsonNode;

import io.balsa.raft.core.MemberId;

import java.util.SortedMap;
import java.util.TreeMap;

/// Parses ids of members.
public final class MemberIds {
    private MemberIds() {}

    /// Parses one id.
    ///
    /// @throws BadRequest when `node` is not a whole number above 0
    public static MemberId of(JsonNode node) throws BadRequest {
        if (!node.isIntegralNumber() || !node.canConvertToLong() || node.longValue() <= 0) {
            throw new BadRequest("a member id is a whole number greater than 0, not " + node);
        }
        return MemberId.of(node.longValue());
    }

    /// Parses a list of ids of future voters, whose addresses the group knows already.
    ///
    /// @throws BadRequest when `node` is not a list of ids
    public static SortedMap<MemberId, String> voters(JsonNode node) throws BadRequest {
        if (!node.isArray()) {
            throw new BadRequest("a list of member ids is needed, as in [1,2,3], not " + node);
        }
        var voters = new TreeMap<MemberId, String>();
        for (var each : node) {
            voters.put(of(each), "");
        }
        return voters;
    }
}
