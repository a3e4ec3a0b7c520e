package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.GroupsWindow;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports the constructs that gave wrong results for some inputs. A translation would keep the
 * fault, so their definitions get the correction. Stateless.
 */
final class Corrections {
  private Corrections() {}

  static void report(Site site) {
    if (fault(site) instanceof String construct) {
      site.doubt(construct);
    }
  }

  private static @Nullable String fault(Site site) {
    if (site.node instanceof SqlWindow window && !window.isRows() && hasOffset(window)) {
      return "a RANGE frame, whose offset was rounded or taken as hours";
    }
    return switch (site.name) {
      case "TIME_BUCKET_GAPFILL" -> "gap filling, which could take the wrong range";
      case "SIMILAR_ROWS" -> "SIMILAR_ROWS, which missed pairs";
      case "HYBRID_RANK" -> "HYBRID_RANK, which could end after 100 candidates";
      case "COUNTER_DELTA", "COUNTER_RATE" -> "a counter, which took NaN for a reset";
      case "REGR_AVGX", "REGR_AVGY", "REGR_SXY" -> "a regression, which gave NaN for infinity";
      case "DIFFERENCE" -> "DIFFERENCE, which gave 0 for two texts without letters";
      case "OVERLAY" ->
          site.type(0).kind() == TypeKind.VARBINARY
              ? "OVERLAY, which replaced bytes above 127"
              : null;
      case "TIMEZONE" ->
          site.text(0) == null && Casts.isText(site.type(0))
              ? "a computed time zone, which could be one of Java's three-letter names"
              : null;
      default -> null;
    };
  }

  private static boolean hasOffset(SqlWindow window) {
    return !(window instanceof GroupsWindow)
        && Stream.of(window.getLowerBound(), window.getUpperBound())
            .anyMatch(SqlCall.class::isInstance);
  }
}
