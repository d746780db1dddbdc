/// The classes of docs/use/quarkus.md.
@NullMarked
package io.balsa.embedded.shop;

import org.jspecify.annotations.NullMarked;
