/// Plants bugs into copies of the real sources. The simulator must find each of them within a
/// limited number of seeds. Start with `PlantedBugs`.
@NullMarked
package io.balsa.verification.mutation;

import org.jspecify.annotations.NullMarked;
