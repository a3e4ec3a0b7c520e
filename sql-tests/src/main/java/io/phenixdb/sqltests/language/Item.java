package io.phenixdb.sqltests.language;

import java.util.Locale;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;

/** The names of the parts of the language, as the report and the list of reasons have them. */
public final class Item {
  private Item() {}

  /** Such as {@code Step.Assign}. */
  static String of(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
  }

  /** Such as {@code AlterShards.Action.SPLIT}. */
  static String of(Enum<?> constant) {
    return of(constant.getDeclaringClass()) + "." + constant.name();
  }

  /** Such as {@code SqlKind.UNION}. An operator without a kind of its own has its name. */
  static String of(SqlOperator operator) {
    SqlKind kind = operator.getKind();
    return kind == SqlKind.OTHER || kind == SqlKind.OTHER_FUNCTION
        ? "operator:" + operator.getName().toUpperCase(Locale.ROOT).replace(' ', '_')
        : "SqlKind." + kind;
  }

  /** Such as {@code abs()}. */
  public static String ofFunction(String name) {
    return name.toLowerCase(Locale.ROOT) + "()";
  }
}
