/// The program of docs/use/shedlock.md. It has a package of its own, so it needs a reader's
/// imports.
@NullMarked
package io.balsa.shedlock.example;

import org.jspecify.annotations.NullMarked;
