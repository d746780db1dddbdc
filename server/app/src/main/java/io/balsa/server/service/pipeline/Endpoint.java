package io.balsa.server.service.pipeline;

import io.balsa.server.service.admission.Work;

/// An RPC or an HTTP route, and what it needs: a row of [Endpoints].
///
/// @param name the full name of the gRPC method, or the HTTP method and pattern, as in `GET
///   /kv/{key}`
/// @param work the budget of its requests, unless a request names another
/// @param audit how its requests are logged, unless a request says whether it writes
public record Endpoint(String name, Access access, Freshness freshness, Work work, Audit audit) {

    /// Who may call an endpoint.
    public enum Access {
        /// Everybody, at every stage of a member's life. It shows no keys, values or users.
        PUBLIC,

        /// Everybody, once the member has caught up.
        LOGIN,

        /// Every user. A request may need permissions for its keys in addition.
        USER,

        /// Users with the role `root`.
        ROOT,

        /// The same. While authentication is disabled, the [AdminPolicy] applies.
        ADMIN,

        /// The same, and also at a member that has never heard of a cluster.
        BOOTSTRAP
    }

    /// The state on which the pipeline decides.
    public enum Freshness {
        /// What this member has applied. That is enough if the request reads the same state, or if
        /// the store decides again when it executes the request.
        LOCAL,

        /// Everything that was committed before the request arrived. Needs a quorum.
        LATEST
    }

    /// What the audit log says about permitted requests. Refusals are always logged.
    public enum Audit {
        NONE,

        /// A line with `logging.audit = "all"`.
        READ,

        /// A line with `logging.audit = "changes"`, too.
        CHANGE
    }
}
