/// The program of docs/use/spring-integration.md. It has a package of its own, so it needs a
/// reader's imports.
@NullMarked
package io.balsa.spring.example;

import org.jspecify.annotations.NullMarked;
