/** Binds queries: FROM, grouping, the select list, ordering, set operations and WITH. */
@NullMarked
package io.phenixdb.planner.bind.query;

import org.jspecify.annotations.NullMarked;
