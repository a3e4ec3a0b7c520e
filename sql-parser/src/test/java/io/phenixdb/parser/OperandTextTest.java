package io.phenixdb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.Litmus;
import org.junit.jupiter.api.Test;

/** The canonical text of any operator as an operand of any other parses to the same tree. */
class OperandTextTest {
  private static final List<String> OPERATORS =
      List.of(
          """
          # OR #, # AND #, NOT #, # = #, # < #, # <> #, # + #, # - #, # * #, # / #, # % #, # ^ #, \
          - #, + #, ~ #, # || #, # & #, # | #, # << #, # IS NULL, # IS NOT TRUE, # IS UNKNOWN, \
          # IS DISTINCT FROM #, # IS NOT DISTINCT FROM #, # IS JSON, # BETWEEN # AND #, \
          # NOT BETWEEN SYMMETRIC # AND #, # LIKE #, # NOT ILIKE #, # LIKE # ESCAPE #, \
          # SIMILAR TO #, # ~ #, # !~* #, # IN (#), # NOT IN (SELECT 1), # = ANY (#), \
          # > ALL (SELECT 1), # LIKE ANY (#), EXISTS (SELECT 1), #::int, #[#], #[#:#], (#).f, \
          # COLLATE "C", # AT TIME ZONE #, # -> #, # ->> #, # @> #, # && #, # @@ #, # <-> #, \
          # <=> #, position(# IN #), substring(# FROM # FOR #), substring(# SIMILAR # ESCAPE #), \
          trim(BOTH # FROM #), overlay(# PLACING # FROM #), extract(YEAR FROM #), \
          CASE # WHEN # THEN # END, sum(#) FILTER (WHERE #), sum(#) OVER (ORDER BY # DESC), \
          -1, INTERVAL '1' DAY\
          """
              .split(", "));

  @Test
  void anOperandKeepsTheParenthesesThatItNeeds() {
    List<String> changed = new ArrayList<>();
    for (String outer : OPERATORS) {
      for (int at = outer.indexOf('#'); at >= 0; at = outer.indexOf('#', at + 1)) {
        for (String inner : OPERATORS) {
          String sql = outer.substring(0, at) + "(" + inner + ")" + outer.substring(at + 1);
          SqlNode tree = PhenixParser.parseExpression(sql.replace('#', 'x'));
          String text = CanonicalText.of(tree);
          // A number has no subscript.
          if (!parsesTo(text, tree) && !sql.startsWith("(-1)[")) {
            changed.add(sql + " became " + text);
          }
        }
      }
    }
    assertEquals("", String.join("\n", changed));
  }

  private static boolean parsesTo(String text, SqlNode tree) {
    try {
      return tree.equalsDeep(PhenixParser.parseExpression(text), Litmus.IGNORE);
    } catch (RuntimeException unparsable) {
      return false;
    }
  }
}
