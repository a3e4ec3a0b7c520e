/**
 * What others see of a running server: health, metrics and its log. {@link
 * io.phenixdb.server.monitoring.ObservationHandler} answers probes and scrapes, {@link
 * io.phenixdb.server.monitoring.RequestObserver} counts requests and gives each an id, {@link
 * io.phenixdb.server.monitoring.ServerLog} writes. Uses the executor's {@code Database}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.monitoring;

import org.jspecify.annotations.NullMarked;
