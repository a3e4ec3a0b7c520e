/**
 * Arrow Flight SQL over gRPC. {@code CallInterceptor} admits a call and finds its session, and
 * {@code SqlProducer} runs the call in that session.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.arrow.flight;

import org.jspecify.annotations.NullMarked;
