package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.catalog.Catalog;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The configuration that all sessions of the port share.
 *
 * @param limits asked for each time
 * @param admission lets each request in, or raises why not
 * @param values the engine's conversions
 * @param catalog the database's objects as they are now
 * @param answered told the nanoseconds that each request has taken
 */
public record SessionRules(
    Supplier<SessionLimits> limits,
    Runnable admission,
    ValueConversion values,
    Supplier<Catalog> catalog,
    LongConsumer answered) {}
