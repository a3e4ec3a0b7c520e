/**
 * Plans that statements with different literals or parameter types share.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.cache;

import org.jspecify.annotations.NullMarked;
