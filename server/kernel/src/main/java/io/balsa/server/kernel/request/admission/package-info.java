/// Admission control: shares a member among its clients, so that none can starve another.
///
/// Start with [AdmissionController]. [FairQueue] queues each principal's requests separately, and
/// [Workers] run what is too expensive for the apply thread and the event loops.
@NullMarked
package io.balsa.server.kernel.request.admission;

import org.jspecify.annotations.NullMarked;
