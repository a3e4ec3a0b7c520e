package io.phenixdb.server.postgres.session;

/**
 * The resource limits of one session.
 *
 * @param messageBytes length of a message
 * @param statements prepared at a time
 * @param statementMillis how long a statement may run, 0 for any time
 */
public record SessionLimits(long messageBytes, int statements, long statementMillis) {}
