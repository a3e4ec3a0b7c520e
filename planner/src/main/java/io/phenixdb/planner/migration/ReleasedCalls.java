package io.phenixdb.planner.migration;

import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Keeps the meaning of names and calls that had another one in both dialects. Stateless.
 *
 * <ul>
 *   <li>A replacement read {@code $1} as a group, and the flag g was ignored for a single match.
 *   <li>JSON_QUERY gave NULL for a scalar, and JSON_EACH gave a repeated name its last value.
 *   <li>JSON_OBJECT_AGG had the standard texts of its names.
 *   <li>HSTORE gave NULL without an array of values, and L2_NORMALIZE did not round a HALFVEC.
 *   <li>Java's three-letter zone IDs were accepted, and a TIMETZ minus a TIME was an interval.
 *   <li>Before 0.5.0, ONLY had no effect on partitions.
 * </ul>
 */
final class ReleasedCalls {
  /** The position of the flags, by function. */
  private static final Map<String, Integer> FLAGS =
      Map.of(
          "REGEXP_LIKE", 2,
          "REGEXP_MATCH", 2,
          "REGEXP_SPLIT_TO_ARRAY", 2,
          "REGEXP_COUNT", 3,
          "REGEXP_SUBSTR", 4,
          "REGEXP_INSTR", 5);

  private static final Set<String> ZONED =
      Set.of("TIMEZONE", "DATE_TRUNC", "TIME_BUCKET", "MAKE_TIMESTAMPTZ");

  /** Those of Java's zone IDs that were read as PostgreSQL's abbreviations. */
  private static final Set<String> ABBREVIATIONS =
      Set.of("BST", "CST", "EST", "HST", "JST", "MST", "PST");

  private ReleasedCalls() {}

  static void rewrite(Site site) {
    if (site.node instanceof OnlyName only
        && (site.trace.binding instanceof Binding binding
            ? !binding.uses(MixedCluster.ONLY)
            : site.trace.text.kind() != StoredText.Kind.BODY)
        && OnlyPartitioned.isEmpty(only, site.trace.context)) {
      site.edit(only, _ -> Trees.name(only.names));
    }
    if (site.name.equals("REGEXP_REPLACE")
        && site.operands.size() > 2
        && !(site.text(2) instanceof String replacement && !replacement.contains("$"))) {
      site.rename("regexp_replace_dollars");
    }
    if (site.name.equals("JSON_QUERY")) {
      site.edit(site.node, each -> ReleasedValues.query(site, each));
    }
    if (site.name.equals("JSON_PATH_VALUE")
        || (site.name.equals("JSON_QUERY")
            && !site.node.toString().matches("(?s).*WITH .*WRAPPER.*"))) {
      site.edit(
          site.node,
          each ->
              Trees.when(
                  Trees.call(
                      "regexp_like", Trees.cast(each, DataType.VARCHAR), Trees.text("^[[{]")),
                  each,
                  null));
    }
    if (site.name.equals("HSTORE") && site.type(0).dimensions() == 1 && site.operands.size() == 2) {
      site.edit(
          site.node,
          each -> Trees.when(Trees.isNotNull(Site.children(each).getLast()), each, null));
    }
  }

  /** Gives the arguments of a call the form in which it read them. */
  static void arguments(Site site) {
    DataType first = site.type(0);
    if (site.name.matches("JSON_EACH(_TEXT)?") && !first.equals(DataType.JSONB)) {
      site.wrap(site.operands.getFirst(), "standard_members");
    } else if (site.name.matches("JSONB?_OBJECT_?AGG.*") && TextRules.hasJsonName(first)) {
      site.wrap(site.operands.getFirst(), "standard_text");
    } else if (site.name.equals("L2_NORMALIZE") && first.element() == VectorElement.FLOAT16) {
      site.cast(
          site.operands.getFirst(), DataType.vector(first.precision(), VectorElement.FLOAT32));
    } else if (site.name.equals("-")
        && first.is(ExtendedKind.TIMETZ)
        && site.type(1).kind() == TypeKind.TIME) {
      site.cast(site.operands.getFirst(), DataType.TIME);
    }
    if (FLAGS.get(site.name) instanceof Integer at && at < site.operands.size()) {
      if (!(site.text(at) instanceof String flags)) {
        site.wrap(site.operands.get(at), "replace", Trees.text("g"), Trees.text(""));
      } else if (flags.contains("g")) {
        site.edit(site.operands.get(at), _ -> Trees.text(flags.replace("g", "")));
      }
    }
    for (int i = 0; ZONED.contains(site.name) && i < site.operands.size(); i++) {
      String id = site.text(i) instanceof String text ? text.toUpperCase(Locale.ROOT) : "";
      if (!ABBREVIATIONS.contains(id) && ZoneId.SHORT_IDS.get(id) instanceof String region) {
        site.edit(site.operands.get(i), _ -> Trees.text(region));
      }
    }
  }

  /** OVERLAPS did not need the end of the later period. */
  static void overlaps(Site site) {
    if (site.node.getKind() == SqlKind.OVERLAPS
        && site.trace.value(site.node) != null
        && ends(site.node).stream()
            .anyMatch(end ->
                !(site.trace.value(end) instanceof RexNode known)
                    || known.getType().isNullable())) {
      site.edit(site.node, each -> Trees.call("standard_overlaps", ends(each)));
    }
  }

  private static List<SqlNode> ends(SqlNode overlaps) {
    return Site.children(overlaps).stream().flatMap(each -> Site.children(each).stream()).toList();
  }
}
