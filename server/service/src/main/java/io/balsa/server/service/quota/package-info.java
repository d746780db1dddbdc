/// The space quota: [QuotaReplication.QuotaSizing] fits it to a member's disk, and
/// [QuotaReplication] makes it apply to the whole cluster. The store itself enforces it.
@NullMarked
package io.balsa.server.service.quota;

import org.jspecify.annotations.NullMarked;
