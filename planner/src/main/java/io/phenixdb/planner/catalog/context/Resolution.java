package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.catalog.Binding;
import org.jspecify.annotations.Nullable;

/**
 * How the names of the text being bound are resolved. It does not pass to the views and functions
 * that the text uses.
 *
 * @param binding what a stored text has meant since it was defined; else null
 * @param recorder receives what the names mean now; null unless a definition is being bound
 * @param variables those of the routine that the text is a statement of; else null
 */
public record Resolution(
    @Nullable Binding binding,
    @Nullable ResolvedNames recorder,
    @Nullable RoutineVariables variables) {
  /** For the text of a statement. */
  public static final Resolution NONE = new Resolution(null, null, null);
}
