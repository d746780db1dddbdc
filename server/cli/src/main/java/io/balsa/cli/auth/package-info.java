/// The commands for users and roles.
@NullMarked
package io.balsa.cli.auth;

import org.jspecify.annotations.NullMarked;
