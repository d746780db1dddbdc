package io.balsa.server.api.binding;

import io.balsa.raft.model.MemberId;
import io.balsa.server.port.http.BadRequest;

import tools.jackson.databind.JsonNode;

import java.util.SortedMap;
import java.util.TreeMap;

/// Parses member ids.
public final class MemberIds {
    private MemberIds() {}

    /// Parses one id.
    ///
    /// @throws BadRequest if `node` is not a positive integer
    public static MemberId of(JsonNode node) throws BadRequest {
        if (!node.isIntegralNumber() || !node.canConvertToLong() || node.longValue() <= 0) {
            throw new BadRequest("a member id must be a positive integer, not " + node);
        }
        return MemberId.of(node.longValue());
    }

    /// Parses the ids of the new voters, whose addresses the cluster already knows.
    ///
    /// @throws BadRequest if `node` is not a list of ids
    public static SortedMap<MemberId, String> voters(JsonNode node) throws BadRequest {
        if (!node.isArray()) {
            throw new BadRequest("expected a list of member ids such as [1,2,3], not " + node);
        }
        var voters = new TreeMap<MemberId, String>();
        for (var each : node) {
            voters.put(of(each), "");
        }
        return voters;
    }
}
