package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.process.AdminToken;
import io.balsa.server.process.TokenFile;
import io.balsa.server.service.admission.AdmissionController;
import io.balsa.server.service.auth.AdminPolicy;
import io.balsa.server.service.auth.Authenticator;
import io.balsa.server.service.auth.Login;
import io.balsa.server.service.auth.Passwords;
import io.balsa.server.service.auth.UserTokens;
import io.balsa.server.service.pipeline.AccessControl;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.ScheduledExecutorService;

/// The request pipeline, with the access control and login that the ports need as well.
record PipelineComponents(Pipeline pipeline, AccessControl access, Login login) {

    /// @param timer runs short tasks
    /// @param timeoutNanos how long a request may wait for admission
    static PipelineComponents open(
            ServerConfig config,
            OpenResources parts,
            ReplicatedStore store,
            ScheduledExecutorService timer,
            long timeoutNanos)
            throws StartException {
        var admin = config.security().admin();
        var tls = config.security().clients();
        var tokens = new UserTokens();
        var authenticator =
                new Authenticator(
                        tokens,
                        adminToken(admin.token(), parts),
                        tls == null || tls.commonNameIsUser());
        var access =
                new AccessControl(
                        store,
                        authenticator,
                        new AdminPolicy(admin.token() != null, admin.admitsCertificates()));
        var admission = parts.add(new AdmissionController(timer, timeoutNanos));
        var passwords = parts.add(new Passwords(timer, timeoutNanos, System::nanoTime));
        return new PipelineComponents(
                new Pipeline(access, admission), access, new Login(store, passwords, tokens));
    }

    private static @Nullable AdminToken adminToken(@Nullable TokenFile file, OpenResources parts)
            throws StartException {
        try {
            return file == null ? null : parts.add(AdminToken.open(file));
        } catch (TokenFile.UnusableException unusable) {
            throw new StartException(
                    "cannot load the admin token: " + unusable.getMessage(), unusable);
        }
    }
}
