package io.phenixdb.server.postgres;

import io.phenixdb.server.limit.ClientRates;
import io.phenixdb.server.postgres.login.TlsUpgrade;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listening options of the PostgreSQL port.
 *
 * @param host address to bind
 * @param port 0 for any free one
 * @param tls null for a port that speaks clear text
 * @param limits asked for each time
 * @param rates shared with other ports
 * @param drain how long running statements may take to end when the port closes
 * @param answered told the nanoseconds that each request has taken
 */
public record PostgresOptions(
    String host,
    int port,
    @Nullable TlsUpgrade tls,
    Supplier<PostgresLimits> limits,
    ClientRates rates,
    Supplier<Duration> drain,
    LongConsumer answered) {}
