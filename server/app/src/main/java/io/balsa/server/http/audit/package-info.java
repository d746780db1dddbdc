/// The latest lines of the audit log over HTTP.
@NullMarked
package io.balsa.server.http.audit;

import org.jspecify.annotations.NullMarked;
