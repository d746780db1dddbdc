package io.balsa.verification.mutation;

import io.balsa.simulator.WorkloadKind;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.NoInternalErrors;
import io.balsa.simulator.property.access.AdminTokenIsAccepted;
import io.balsa.simulator.property.access.ChangesAreAudited;
import io.balsa.simulator.property.access.GuessingIsThrottled;
import io.balsa.simulator.property.access.NoChangeWithoutPermission;
import io.balsa.simulator.property.access.NoLoginWithoutPassword;
import io.balsa.simulator.property.access.NoResponseBeforeCatchUp;
import io.balsa.simulator.property.access.NoResponseWithoutPermission;
import io.balsa.simulator.property.access.OnlyUnusedTokensExpire;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation finds bugs that let a client read or change something without permission.
@Tag("nightly")
class AccessBugsTest {
    private static final BugSearch BUGS = BugSearch.with(WorkloadKind.USERS);

    private static final String STORE = "server/store/src/main/java/io/balsa/kv/store/";
    private static final String LOGIN =
            "client/src/main/java/io/balsa/client/call/LoginInterceptor.java";

    @Test
    void authorizationDuringReplay() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a member authorizes requests before it has caught up",
                        "pipeline/AccessControl",
                        new Change("return store.hasCaughtUp()", "return true")),
                NoResponseWithoutPermission.class);
    }

    @Test
    void emptyBackup() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "any member without a log serves administrators, also with backups",
                        "pipeline/AccessControl",
                        new Change(
                                "(endpoint.access() == EndpointRules.Access.BOOTSTRAP",
                                "(endpoint.access().compareTo(EndpointRules.Access.ADMIN) >= 0")),
                NoResponseBeforeCatchUp.class);
    }

    @Test
    void membershipChangeAtALaggingMember() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a removal is authorized against the member's own state",
                        "pipeline/Endpoints",
                        new Change(
                                "MemberRemove           ADMIN      LATEST",
                                "MemberRemove           ADMIN      LOCAL")),
                NoResponseWithoutPermission.class);
    }

    @Test
    void streamOutlivesItsPassword() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "an open watch keeps its permissions after a password change",
                        "pipeline/Pipeline",
                        new Change(
                                "checkRead(call.principal(), keys)",
                                "checkRead(call.principal() instanceof Principal.User user"
                                        + " ? new Principal.User(user.name())"
                                        + " : call.principal(), keys)"),
                        new Change(
                                "import org.jspecify",
                                "import io.balsa.kv.store.auth.Principal; import org.jspecify")),
                NoResponseWithoutPermission.class);
    }

    @Test
    void oldPasswordAtALaggingMember() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a login is checked against the member's own state",
                        "pipeline/Endpoints",
                        new Change(
                                "Authenticate              LOGIN      LATEST",
                                "Authenticate              LOGIN      LOCAL")),
                NoLoginWithoutPassword.class);
    }

    @Test
    void forgedToken() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the signature of a token is not verified",
                        "auth/SimpleTokens",
                        new Change(" || !keys(state).hasSigned(token)", ""),
                        new Change("claims.get(ID)", "claims.getOrDefault(ID, \"1\")")),
                NoResponseWithoutPermission.class);
    }

    @Test
    void malformedToken() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a malformed token causes an internal error",
                        "auth/SimpleTokens",
                        new Change(
                                "!keys(state).hasSigned(token)",
                                "token.split(\"[.]\")[2] == null"
                                        + " || !keys(state).hasSigned(token)")),
                NoInternalErrors.class);
    }

    @Test
    void tokenExtendedOnlyLocally() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a token is extended only at the member where it is used",
                        "auth/TokenExtensionTask",
                        new Change("if (due != null)", "if (false)")),
                OnlyUnusedTokensExpire.class);
    }

    @Test
    void tokenExtendedWithoutUse() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "tokens are extended although they are not used",
                        "auth/SimpleTokens",
                        new Change("held.keySet()", "verified.keySet()")),
                OnlyUnusedTokensExpire.class);
    }

    @Test
    void uncheckedBranch() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "the failure branch of a transaction needs no permission",
                        STORE + "command/Authorization.java",
                        new Change("&& permitsAll(user, failure)", "")),
                NoChangeWithoutPermission.class);
    }

    @Test
    void noAuthorizationWhenApplied() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "only the member that accepts a command authorizes it",
                        STORE + "KvStore.java",
                        new Change(
                                "var problem = authorization().check(principal, wanted);",
                                "Problem problem = null;")),
                NoChangeWithoutPermission.class);
    }

    @Test
    void unthrottledGuessing() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "a cached password is accepted at once, even while it is being guessed",
                        "auth/Passwords",
                        new Change(
                                "if (missedAt != null && now - missedAt < SUSPICION_NANOS)",
                                "if (missedAt != null && now - missedAt < SUSPICION_NANOS"
                                        + " && !MessageDigest.isEqual("
                                        + "digest, verified.get(hash)))")),
                GuessingIsThrottled.class);
    }

    @Test
    void unauditedBackup() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the audit log treats a backup as an ordinary read",
                        "backup/BackupRequests",
                        new Change("AuditEvent.change(", "AuditEvent.read(")),
                ChangesAreAudited.class);
    }

    @Test
    void unauditedWrites() throws Exception {
        BUGS.assertFound(
                PlantedBug.inService(
                        "the audit log names only the first writes of a transaction",
                        "pipeline/AuditEvent",
                        new Change(
                                "Stream.concat(writes,", "Stream.concat(writes.limit(READS_MAX),")),
                ChangesAreAudited.class);
    }

    @Test
    void hiddenAdminToken() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "a login hides the admin token once authentication is disabled",
                        LOGIN,
                        new Change("isEnabled || wasDisabledSince(status)", "isEnabled")),
                AdminTokenIsAccepted.class);
    }

    @Test
    void lostLogin() throws Exception {
        BUGS.assertFound(
                PlantedBug.inFile(
                        "all calls to a member wait for a login that has no deadline",
                        LOGIN,
                        new Change(".withDeadline(runtime.deadlineAfter(TIMEOUT_NANOS))", "")),
                EveryoneIsServed.class);
    }
}
