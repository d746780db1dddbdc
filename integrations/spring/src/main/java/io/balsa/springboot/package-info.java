/// The Spring Boot starter. [io.balsa.springboot.BalsaProperties] lists the properties, and
/// [io.balsa.springboot.BalsaAutoConfiguration] the beans.
@NullMarked
package io.balsa.springboot;

import org.jspecify.annotations.NullMarked;
