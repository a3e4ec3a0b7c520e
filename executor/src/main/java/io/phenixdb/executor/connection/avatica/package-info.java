/**
 * The database as Avatica's {@code Meta}: connections are sessions, results are batches. The same
 * {@link io.phenixdb.executor.connection.avatica.PhenixMeta} is behind the embedded driver, which
 * reads its columns in place, and behind the server, which sends them as blocks ({@link
 * io.phenixdb.executor.connection.avatica.FrameService}) or, to a stock Avatica client, as rows of
 * objects. Uses {@code session} and the driver's {@code spi}, {@code value} and {@code wire}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.connection.avatica;

import org.jspecify.annotations.NullMarked;
