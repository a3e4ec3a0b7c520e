/**
 * The transaction state machine of a session, and what ends with a transaction: savepoints, SQL
 * cursors and the undo log of settings. It serves every port, and does not know on which node the
 * transaction runs. It uses the interfaces of {@code session}; {@code connection} and {@code
 * forwarding} report the events.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.session.transaction;

import org.jspecify.annotations.NullMarked;
