package io.balsa.kv.store.lease;

import java.util.Collection;

/// Notified of lease changes on the apply thread. It must not block.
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

    /// The leases were replaced by these.
    void onRestored(Collection<Lease> leases);

    /// A lease was granted or renewed, or its remaining time was recorded.
    void onUpdated(Lease lease);

    /// A lease was removed after it expired or was revoked.
    void onRemoved(long id);
}
