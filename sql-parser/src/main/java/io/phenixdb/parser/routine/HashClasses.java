package io.phenixdb.parser.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Identifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Operator classes for {@code PARTITION BY HASH}. A class is stored as the function {@code
 * name$hash}, which calls its support function with the seed of partitions. A key with the class is
 * a call of that function, so dependencies, privileges and dumps are those of any function.
 */
public final class HashClasses {
  /** The seed with which PostgreSQL hashes a partition key. */
  public static final long SEED = 0x7A5B22367996DCFDL;

  private static final String SUFFIX = "$hash";

  /** The number of the support function that takes a seed. */
  private static final int SEEDED = 2;

  private HashClasses() {}

  /** Reads what follows CREATE OPERATOR CLASS. */
  static RoutineStatement.CreateHashClass create(TokenCursor reader) {
    SqlParserPos place = reader.place();
    List<String> name = functionName(reader.qualifiedName());
    if (reader.sees("DEFAULT")) {
      throw unsupported(place);
    }
    reader.expect("FOR", "TYPE");
    String type = reader.until("using");
    if (!reader.take("USING", "HASH", "AS")) {
      throw unsupported(place);
    }
    String function =
        "CREATE FUNCTION %s(hashed %s) RETURNS BIGINT IMMUTABLE STRICT RETURN %s(hashed, %s)"
            .formatted(
                name.stream().map(Identifiers::text).collect(Collectors.joining(".")),
                type,
                supportFunction(reader, place),
                SEED);
    return new RoutineStatement.CreateHashClass(
        new RoutineName(name, null, place), (CreateFunction) RoutineParser.parse(function));
  }

  private static String supportFunction(TokenCursor reader, SqlParserPos place) {
    String seeded = "";
    do {
      if (reader.take("FUNCTION")) {
        int number = reader.smallNumber();
        String name = reader.writtenName();
        seeded = number == SEEDED ? name : seeded;
      } else if (!reader.take("OPERATOR", "1", "=")) {
        throw unsupported(place);
      }
      var _ = reader.parenthesized();
    } while (reader.take(","));
    if (seeded.isEmpty()) {
      throw unsupported(place);
    }
    return seeded;
  }

  private static ParseError unsupported(SqlParserPos place) {
    return ParseError.unsupported(
        place,
        "only operator classes for hash partitions are supported",
        "write FOR TYPE t USING hash AS OPERATOR 1 =, FUNCTION 2 f");
  }

  /** Reads what follows DROP OPERATOR CLASS. A class of another method never exists. */
  static RoutineStatement.Drop drop(TokenCursor reader) {
    boolean ifExists = reader.take("IF", "EXISTS");
    SqlParserPos place = reader.place();
    List<String> name = reader.qualifiedName();
    reader.expect("USING");
    RoutineName function = new RoutineName(suffixed(name, "$" + reader.name()), null, place);
    reader.skip("RESTRICT");
    return new RoutineStatement.Drop(List.of(function), ifExists, reader.take("CASCADE"));
  }

  /**
   * Refuses a new name that turns a function into a class or back, which would move rows to other
   * partitions.
   */
  static void requireSameKind(RoutineName function, String newName) {
    if (function.names.getLast().endsWith(SUFFIX) != newName.endsWith(SUFFIX)) {
      throw ParseError.unsupported(
          function.getParserPosition(),
          "the suffix " + SUFFIX + " marks an operator class, and cannot be added or removed",
          null);
    }
  }

  private static List<String> functionName(List<String> operatorClass) {
    return suffixed(operatorClass, SUFFIX);
  }

  private static List<String> suffixed(List<String> name, String suffix) {
    List<String> parts = new ArrayList<>(name);
    parts.add(parts.removeLast() + suffix);
    return parts;
  }

  /** The part of a partition key that has an operator class. */
  public static SqlNode key(SqlNode value, SqlIdentifier operatorClass) {
    SqlParserPos place = operatorClass.getParserPosition();
    return new SqlUnresolvedFunction(
            new SqlIdentifier(functionName(operatorClass.names), place),
            null,
            null,
            null,
            null,
            SqlFunctionCategory.USER_DEFINED_FUNCTION)
        .createCall(place, value);
  }

  /** Whether the text of a key's expression is such a part, whose value is a hash already. */
  public static boolean isKey(String expression) {
    TokenCursor reader = new TokenCursor(expression);
    return expression.contains(SUFFIX)
        && reader.seesAnyName()
        && reader.qualifiedName().getLast().endsWith(SUFFIX)
        && reader.parenthesized() != null
        && reader.atEnd();
  }
}
