/**
 * The web console: files for the browser, and the calls that its page makes. A browser logs in as a
 * user of the database; what it runs goes through the same {@code Meta} as JDBC's statements, with
 * the same privileges, policies and limits. Entered through {@link
 * io.phenixdb.server.web.ConsoleFiles} and {@link io.phenixdb.server.web.ConsoleApi}.
 *
 * <p>The page itself is in the resources beside this package: plain ES modules, {@code main.js}
 * first.
 *
 * <p>There is no framework or bundler, which would bring a second toolchain. The page uses its own
 * JSON calls, because with Avatica's protocol its scripts would have to hold a password or a
 * connection id.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.web;

import org.jspecify.annotations.NullMarked;
