package io.balsa.simulator.property.keys;

import io.balsa.kv.store.auth.Principal;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// However often a write of the Java client is retried or duplicated, it is applied exactly once if
/// it was acknowledged, never if it was reported as not applied, and otherwise at most once.
///
/// Sessions belong to a user. So a copy that counts as another user's, because authentication was
/// switched on or off in between, is outside the guarantee.
public final class ExactlyOnce implements Property {
    private final World world;
    private final String prefix;
    private final Map<String, List<Application>> applications = new HashMap<>();
    private final Set<String> notApplied = new HashSet<>();

    private record Application(String user, long revision) {}

    /// @param prefix of the keys. Each write puts one of them, with a value of its own
    public ExactlyOnce(World world, Ledger ledger, String prefix) {
        this.world = world;
        this.prefix = prefix;
        ledger.listen(this::onCommit);
    }

    public void onAcknowledged(String value, long revision) {
        if (applicationsOf(value).stream().noneMatch(each -> each.revision == revision)) {
            fail(value, "was acknowledged with revision %d, which lacks it".formatted(revision));
        }
    }

    public void onNotApplied(String value) {
        notApplied.add(value);
        if (!applicationsOf(value).isEmpty()) {
            fail(value, "is reported as not applied, but was applied");
        }
    }

    private void onCommit(Ledger.Commit commit) {
        var user = commit.principal() instanceof Principal.User(var name, _) ? name : "";
        for (var change : commit.changes()) {
            if (change.key().isText() && change.key().text().startsWith(prefix)) {
                var written = change.keyValue();
                onApplied(written.value().text(), new Application(user, written.modRevision()));
            }
        }
    }

    private void onApplied(String value, Application now) {
        if (notApplied.contains(value)) {
            fail(value, "was reported as not applied, but is applied at revision " + now.revision);
        }
        for (var earlier : applicationsOf(value)) {
            if (earlier.user.equals(now.user)) {
                fail(
                        value,
                        "is applied at revisions %d and %d"
                                .formatted(earlier.revision, now.revision));
            }
        }
        applicationsOf(value).add(now);
    }

    private List<Application> applicationsOf(String value) {
        return applications.computeIfAbsent(value, _ -> new ArrayList<>());
    }

    private void fail(String value, String what) {
        world.fail(getClass(), "the put of \"%s\" %s".formatted(value, what));
    }
}
