/**
 * The numbered migrations, which bring the catalog of an earlier release to the current form. This
 * is the only package of the planner that knows what earlier releases meant by a stored text.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.migration;

import org.jspecify.annotations.NullMarked;
