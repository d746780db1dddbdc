/// The program of docs/use/micrometer.md. It has a package of its own, so it needs a reader's
/// imports.
@NullMarked
package io.balsa.micrometer.example;

import org.jspecify.annotations.NullMarked;
