/**
 * Several databases in one process: where they are kept, when they are open, and what they share.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.session.group;

import org.jspecify.annotations.NullMarked;
