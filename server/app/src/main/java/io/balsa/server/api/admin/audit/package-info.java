/// The latest lines of the audit log over HTTP.
@NullMarked
package io.balsa.server.api.admin.audit;

import org.jspecify.annotations.NullMarked;
