package io.phenixdb.planner.bind.value;

import io.phenixdb.planner.query.LabelUses;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.EnumType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Records where a statement uses the labels of enumerations, so that renaming a label can follow it
 * into stored definitions. Confined to one statement.
 */
public final class Labels {
  private final Map<Long, Set<SqlParserPos>> literals = new HashMap<>();
  private final Set<Long> convertedToText = new HashSet<>();

  /** Notes a literal that is read as a type. */
  void read(SqlNode literal, DataType type) {
    EnumType enumeration = type.anyEnumeration();
    if (enumeration != null) {
      literals
          .computeIfAbsent(enumeration.id(), _ -> new HashSet<>())
          .add(literal.getParserPosition());
    }
  }

  /** Notes an expression of a type that has an operand of another. */
  void computed(DataType operand, DataType result) {
    EnumType enumeration = operand.anyEnumeration();
    if (enumeration != null && isText(result)) {
      convertedToText.add(enumeration.id());
    }
  }

  private static boolean isText(DataType type) {
    return type.component() == null ? type.isCharacter() : isText(type.component());
  }

  /** The uses of one enumeration so far. */
  public LabelUses of(EnumType enumeration) {
    return new LabelUses(
        literals.getOrDefault(enumeration.id(), Set.of()),
        convertedToText.contains(enumeration.id()));
  }
}
