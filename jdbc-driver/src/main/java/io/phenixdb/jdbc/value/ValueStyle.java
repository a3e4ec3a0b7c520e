package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.url.Compatibility;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * How the values of a column are presented.
 *
 * @param pgjdbcClasses see {@link Compatibility#usesPgjdbcClasses}
 * @param zone the zone in which the text of a {@code timestamptz} is written
 */
public record ValueStyle(boolean pgjdbcClasses, ZoneId zone) {
  static final ValueStyle PLAIN = of(Compatibility.NONE);

  /** The style of values that belong to no result of a session. */
  public static ValueStyle of(Compatibility compatibility) {
    return new ValueStyle(compatibility.usesPgjdbcClasses(), ZoneOffset.UTC);
  }
}
