/// What Java teams run on Windows, on a file system with its rules.
@NullMarked
package io.balsa.windows;

import org.jspecify.annotations.NullMarked;
