/// Logs what other processes have sent, without letting them forge or flood the log.
@NullMarked
package io.balsa.base.text;

import org.jspecify.annotations.NullMarked;
