package io.balsa.server.kernel.pipeline;

import io.balsa.server.kernel.request.admission.WorkClass;

/// An RPC or HTTP route and its requirements: one row of [Endpoints].
///
/// @param name the full gRPC method name, or the HTTP method and pattern, as in `GET /kv/{key}`
/// @param work the default work class of its requests
/// @param audit how its requests are audited, unless a request says whether it writes
public record EndpointRules(
        String name, Access access, Freshness freshness, WorkClass work, Audit audit) {

    /// Whether it is refused by a member that has stepped aside. Probes, monitoring and diagnostics
    /// are not.
    boolean needsStore() {
        return access != Access.PUBLIC
                && work != WorkClass.MONITORING
                && freshness != Freshness.RECENT;
    }

    /// Who may call an endpoint.
    public enum Access {
        /// Anyone, at any stage of a member's life. The endpoint exposes no keys, values or users.
        PUBLIC,

        /// Anyone, once the member has caught up.
        LOGIN,

        /// Any user. A request may also need permissions for its keys.
        USER,

        /// Users with the role `root`.
        ROOT,

        /// Like [#ROOT], but the [AdminPolicy] applies while authentication is disabled.
        ADMIN,

        /// Like [#ADMIN], and also served by a member that has never been part of a cluster.
        BOOTSTRAP,

        /// Like [#ADMIN], and also served by a member that has not caught up, to a caller that is
        /// permitted whatever the users are: `root` by the admin token or by its certificate.
        DIAGNOSIS
    }

    /// The state that a request is authorized against.
    public enum Freshness {
        /// What this member has applied. Sufficient if the request reads the same state, or if the
        /// store authorizes it again when it executes.
        LOCAL,

        /// Everything that was committed before the request arrived. Needs a quorum.
        LATEST,
        /// Like [#LATEST] if this member can catch up within a second, and otherwise like [#LOCAL].
        RECENT
    }

    /// When the audit log records permitted requests. Rejections are always recorded.
    public enum Audit {
        NONE,

        /// With `logging.audit = "all"`.
        READ,

        /// With `logging.audit = "changes"` or `"all"`.
        CHANGE
    }
}
