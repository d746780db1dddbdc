/// `balsa alarm`.
@NullMarked
package io.balsa.cli.alarm;

import org.jspecify.annotations.NullMarked;
