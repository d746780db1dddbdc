package io.balsa.server.api.compat.openraft;

import io.balsa.raft.RaftState;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.Locale;
import java.util.function.Supplier;

/// `{"Err":{…}}` with status 200 for every failure that the cluster reports. Only malformed
/// requests get 400, with plain text.
record OpenraftErrors(Supplier<RaftState> state) implements HttpApi.ErrorFormat {
    @Override
    public HttpResponse of(int status, RequestFailure failure) {
        if (status == 400) {
            return HttpResponse.text(400, String.valueOf(failure.getMessage()));
        }
        return switch (failure.reason()) {
            case NO_LEADER, NOT_LEADER -> forward(failure);
            default -> named(reasonName(failure.reason()), failure);
        };
    }

    /// The form in which clients of this family expect the leader.
    private HttpResponse forward(RequestFailure failure) {
        return Json.response(
                200,
                body -> {
                    var forward = body.putObject("Err").putObject("ForwardToLeader");
                    OpenraftJson.fillForward(forward, state.get(), failure.leader());
                    forward.put("message", failure.getMessage());
                });
    }

    private static HttpResponse named(String reasonName, RequestFailure failure) {
        return Json.response(
                200,
                body ->
                        body.putObject("Err")
                                .putObject(reasonName)
                                .put("message", failure.getMessage())
                                .put("may_have_happened", failure.mayHaveBeenApplied()));
    }

    /// Turns `LEADER_LOST` into `LeaderLost`.
    private static String reasonName(Reason reason) {
        var reasonName = new StringBuilder();
        for (var part : reason.name().split("_", -1)) {
            reasonName.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return reasonName.toString();
    }
}
