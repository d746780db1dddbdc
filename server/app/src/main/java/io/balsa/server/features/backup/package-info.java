/// The continuous backup. Start with [BackupFeature], then [ContinuousBackup].
@NullMarked
package io.balsa.server.features.backup;

import org.jspecify.annotations.NullMarked;
