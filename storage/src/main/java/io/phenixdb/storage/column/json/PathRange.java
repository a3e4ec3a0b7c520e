package io.phenixdb.storage.column.json;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A condition on the values of a path that zone maps can decide. NULL never satisfies it. */
public sealed interface PathRange {

  /** The names of members, from the outermost object inwards. */
  List<String> path();

  /** Inclusive bounds of the text of a value, in UTF-8; null for no bound. */
  @SuppressWarnings("ArrayRecordComponent")
  record Texts(List<String> path, byte @Nullable [] lower, byte @Nullable [] upper)
      implements PathRange {}

  /**
   * Bounds of a value that is cast to a number, and compared in that type; null for no bound. It
   * says nothing about a block whose numbers do not {@link NumberRange#fit fit} the cast.
   *
   * @param strict whether the bounds themselves are excluded
   */
  record Numbers(
      List<String> path,
      NumberCast cast,
      @Nullable BigDecimal lower,
      @Nullable BigDecimal upper,
      boolean strict)
      implements PathRange {}
}
