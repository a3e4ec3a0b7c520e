/**
 * The web console: files for the browser, and the calls that its page makes. A browser logs in as a
 * user of the database, and its sessions have the privileges, policies and limits of JDBC's. The
 * server splits scripts, keeps, sorts and exports results, reads uploaded files and reports the
 * state of transactions, so that the page only shows them. Entered through {@link
 * io.phenixdb.server.web.ConsoleFiles} and {@link io.phenixdb.server.web.ConsoleApi}.
 *
 * <p>The page itself is in the resources beside this package: plain ES modules, {@code main.js}
 * first. The build adds the editor Ace in the folder {@code ace}.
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
