/**
 * Stores telemetry in tables. A reader adds the values of a request to {@link
 * io.phenixdb.server.telemetry.store.Points}, and {@link
 * io.phenixdb.server.telemetry.store.Ingestion} creates what is missing and writes them. Every
 * change is an SQL statement of the client's session, so privileges, policies, constraints and
 * triggers apply. Uses the executor's sessions, and knows no protocol.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.telemetry.store;

import org.jspecify.annotations.NullMarked;
