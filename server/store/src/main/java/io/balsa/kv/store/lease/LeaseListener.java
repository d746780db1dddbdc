package io.balsa.kv.store.lease;

import java.util.Collection;

/// Is told of changes to leases, on the thread that applies commands. So it must be quick.
public interface LeaseListener {
    LeaseListener NONE =
            new LeaseListener() {
                @Override
                public void onRestored(Collection<Lease> leases) {}

                @Override
                public void onUpdated(Lease lease) {}

                @Override
                public void onRemoved(long id) {}
            };

    /// These are all leases now.
    void onRestored(Collection<Lease> leases);

    /// A lease was granted or renewed, or its remaining time was recorded.
    void onUpdated(Lease lease);

    /// A lease was revoked, or its time was over.
    void onRemoved(long id);
}
