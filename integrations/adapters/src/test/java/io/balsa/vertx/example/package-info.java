/// The program of docs/use/vertx.md. It has a package of its own, so it needs a reader's imports.
@NullMarked
package io.balsa.vertx.example;

import org.jspecify.annotations.NullMarked;
