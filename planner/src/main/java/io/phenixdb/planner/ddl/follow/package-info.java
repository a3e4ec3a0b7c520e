/**
 * Keeps the SQL texts in the catalog valid when what they name changes. {@code StoredTexts} lists
 * and rewrites them, the classes named for a renaming rewrite one text, and {@code DependentTexts}
 * refuses a change after which a text would not plan.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.ddl.follow;

import org.jspecify.annotations.NullMarked;
