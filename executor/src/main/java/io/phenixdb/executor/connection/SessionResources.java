package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.lock.SessionLocks;

/** What a session holds on behalf of its statements, and the limits of those. */
record SessionResources(
    StatementLimits limits,
    SessionLockWaits lockWaits,
    SessionLocks locks,
    SessionSubscriptions channels,
    TemporaryTables temporaryTables,
    DeferredTriggers deferredTriggers,
    PlanningWatch planning,
    StatementRecorder recorder) {}
