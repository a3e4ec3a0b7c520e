/**
 * Rules by which rows move between tiers, as SQL: which rows a policy moves now, and why a row is
 * where it is. Uses the catalog and the parser's texts.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.tiering;

import org.jspecify.annotations.NullMarked;
