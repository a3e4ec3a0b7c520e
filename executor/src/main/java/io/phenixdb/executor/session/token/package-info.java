/**
 * Capability tokens: their signed text, their request rates, and the end of their sessions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.session.token;

import org.jspecify.annotations.NullMarked;
