package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.lock.SessionLocks;

/** The resources and limits of a session's statements. */
record SessionResources(
    StatementLimits limits,
    SessionLockWaits lockWaits,
    SessionLocks locks,
    SessionSubscriptions channels,
    TemporaryTables temporaryTables,
    DeferredTriggers deferredTriggers,
    PlanningWatch planning,
    StatementRecorder recorder) {}
