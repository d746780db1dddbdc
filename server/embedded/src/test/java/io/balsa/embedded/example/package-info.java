/// The program of docs/embed/member.md. It has a package of its own, so it needs a reader's
/// imports.
@NullMarked
package io.balsa.embedded.example;

import org.jspecify.annotations.NullMarked;
