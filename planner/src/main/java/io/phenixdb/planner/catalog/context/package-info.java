/**
 * What planning depends on: the catalog, the user and the settings of the session.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.context;

import org.jspecify.annotations.NullMarked;
