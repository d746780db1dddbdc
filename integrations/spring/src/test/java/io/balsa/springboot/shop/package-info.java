/// The example application of the guides.
@NullMarked
package io.balsa.springboot.shop;

import org.jspecify.annotations.NullMarked;
