/// The description of all HTTP routes, as an OpenAPI 3.1 document.
@NullMarked
package io.balsa.server.api.openapi;

import org.jspecify.annotations.NullMarked;
