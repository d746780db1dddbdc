/// Saves what is readable in the data directories of stopped members: [Salvage].
@NullMarked
package io.balsa.server.startup.salvage;

import org.jspecify.annotations.NullMarked;
