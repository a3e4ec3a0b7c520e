/** Expands the syntax for search: hybrid ranking, the context of hits and similar rows. */
@NullMarked
package io.phenixdb.planner.bind.search;

import org.jspecify.annotations.NullMarked;
