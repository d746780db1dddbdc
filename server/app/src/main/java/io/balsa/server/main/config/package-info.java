/// The configuration of a member: a TOML file, overridden by environment variables, overridden by
/// command line options.
///
/// Start with [Settings], the table of all keys. [ConfigReader] reads their [Values], checks them
/// against each other, and returns a [ServerConfig] or reports all errors at once.
@NullMarked
package io.balsa.server.main.config;

import org.jspecify.annotations.NullMarked;
