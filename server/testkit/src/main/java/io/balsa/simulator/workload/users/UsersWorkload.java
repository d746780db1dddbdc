package io.balsa.simulator.workload.users;

import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.CatchUpTargets;
import io.balsa.simulator.property.access.GuessingIsThrottled;
import io.balsa.simulator.property.access.NoChangeWithoutPermission;
import io.balsa.simulator.property.access.NoLoginWithoutPassword;
import io.balsa.simulator.property.access.NoResponseBeforeCatchUp;
import io.balsa.simulator.property.access.NoResponseWithoutPermission;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An [Administrator] who changes users and roles, a [JavaAdministrator], a [TenantClient] for each
/// of two users, an [Intruder], and sometimes a [PasswordGuesser] or a [SingleLogin]. In runs with
/// this workload, the clients of all others act as `root`.
public final class UsersWorkload implements Workload {
    private final AccessHistory history;
    private final Administrator administrator;
    private final List<TenantClient> tenants;
    private final Intruder intruder;
    private final JavaAdministrator javaAdministrator;
    private final @Nullable PasswordGuesser guesser;
    private final @Nullable SingleLogin singleLogin;

    public UsersWorkload(WorkloadContext context) {
        var cluster = context.cluster();
        history = new AccessHistory(cluster);
        var targets = new CatchUpTargets(cluster);
        context.checking(new NoChangeWithoutPermission(cluster, history));
        context.checking(new NoResponseWithoutPermission(cluster, history, targets));
        context.checking(new NoResponseBeforeCatchUp(cluster, targets));
        context.checking(new NoLoginWithoutPassword(cluster, history));

        context.checking(new GuessingIsThrottled(cluster));
        var attempts = new Attempts(context.ledger());
        administrator = new Administrator(context, history, attempts);
        tenants =
                Tenant.ALL.stream()
                        .map(tenant -> new TenantClient(context, history, attempts, tenant))
                        .toList();
        intruder = new Intruder(context, history, attempts, tenants);
        javaAdministrator = new JavaAdministrator(context, history);
        guesser = context.oneIn(4) ? new PasswordGuesser(context) : null;
        singleLogin = context.oneIn(4) ? new SingleLogin(context, history) : null;
        context.ledger().listen(this::onCommit);
    }

    @Override
    public void start() {
        administrator.start();
        tenants.forEach(TenantClient::start);
        intruder.start();
        if (singleLogin != null) {
            singleLogin.start();
        }
    }

    /// A change of the rules is the instant at which a member is most likely to get them wrong.
    private void onCommit(Ledger.Commit commit) {
        var before = history.at(commit.authBefore().revision());
        var after = history.latest();
        if (after.isEnabled() != before.isEnabled()) {
            javaAdministrator.listUsers();
            if (guesser != null) {
                guesser.attack();
            }
        }
        if (after.revision() > before.revision() && after.isEnabled()) {
            intruder.attackAfterChange(before, after);
            administrator.writeSecrets();
            tenants.forEach(TenantClient::renewLease);
        }
    }

    @Override
    public void finish() {
        administrator.finish();
        javaAdministrator.finish();
        tenants.forEach(TenantClient::finish);
        intruder.finish();
    }

    @Override
    public List<String> pending() {
        if (!administrator.isDone()) {
            return List.of("a change of users or roles");
        }
        if (!javaAdministrator.isDone()) {
            return List.of("a call of the Java client");
        }
        if (singleLogin != null && !singleLogin.isDone()) {
            return List.of("the expiry of a token");
        }
        return tenants.stream()
                .filter(tenant -> !tenant.isDone())
                .map(tenant -> "a permitted request of " + tenant.tenant().name())
                .toList();
    }
}
