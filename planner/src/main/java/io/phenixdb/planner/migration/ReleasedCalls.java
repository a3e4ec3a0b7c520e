package io.phenixdb.planner.migration;

import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Keeps the meaning of names and calls that had another one in both dialects. A replacement read
 * {@code $1} as a group, the flag g was ignored where one match is returned, JSON_QUERY gave NULL
 * for a scalar, JSON_EACH gave each repeated name the last value, Java's three-letter zone IDs were
 * accepted, and before 0.5.0 ONLY had no effect on partitions. Stateless.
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
    if (site.name.equals("JSON_QUERY") && !site.node.toString().matches("(?s).*WITH .*WRAPPER.*")) {
      site.edit(
          site.node,
          each ->
              Trees.when(
                  Trees.call(
                      "regexp_like", Trees.cast(each, DataType.VARCHAR), Trees.text("^[[{]")),
                  each,
                  null));
    }
    if (site.name.matches("JSON_EACH(_TEXT)?") && !site.type(0).equals(DataType.JSONB)) {
      site.wrap(site.operands.getFirst(), "standard_members");
    }
    if (FLAGS.get(site.name) instanceof Integer at
        && site.text(at) instanceof String flags
        && flags.contains("g")) {
      site.edit(site.operands.get(at), _ -> Trees.text(flags.replace("g", "")));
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
