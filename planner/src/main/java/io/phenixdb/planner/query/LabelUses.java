package io.phenixdb.planner.query;

import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Where a query uses the labels of one enumeration.
 *
 * @param positions of the strings in its text that are read as labels, or as arrays of labels
 * @param convertsToText whether it turns values of the enumeration into text
 */
public record LabelUses(Set<SqlParserPos> positions, boolean convertsToText) {
  public LabelUses {
    positions = Set.copyOf(positions);
  }
}
