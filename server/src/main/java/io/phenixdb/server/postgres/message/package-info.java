/**
 * Messages of PostgreSQL's protocol: their bytes, in and out, with every length and count checked.
 * Knows neither SQL nor sessions. Source: "Frontend/Backend Protocol" in PostgreSQL's manual.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.message;

import org.jspecify.annotations.NullMarked;
