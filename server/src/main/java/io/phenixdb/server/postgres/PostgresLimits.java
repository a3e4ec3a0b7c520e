package io.phenixdb.server.postgres;

import io.phenixdb.server.postgres.session.SessionLimits;
import java.time.Duration;

/**
 * The resource limits for the clients of the PostgreSQL port.
 *
 * @param connections open at a time
 * @param requests handled at a time; more wait for their turn
 * @param clientRequestsPerSecond of one client address, 0 for any number
 * @param idle how long a connection may be unused; zero for any time
 * @param session what each of them may take
 */
public record PostgresLimits(
    int connections,
    int requests,
    int clientRequestsPerSecond,
    Duration idle,
    SessionLimits session) {}
