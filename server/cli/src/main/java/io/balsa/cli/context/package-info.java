/// Named connection settings: `balsa context`.
@NullMarked
package io.balsa.cli.context;

import org.jspecify.annotations.NullMarked;
