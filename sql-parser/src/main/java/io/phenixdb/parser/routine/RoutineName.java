package io.phenixdb.parser.routine;

import io.phenixdb.parser.text.TokenCursor;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** The name of a function or procedure, with the parameters that tell it from its overloads. */
public final class RoutineName extends SqlIdentifier {
  private final @Nullable List<CreateFunction.Parameter> parameters;

  RoutineName(
      List<String> names,
      @Nullable List<CreateFunction.Parameter> parameters,
      SqlParserPos position) {
    super(names, position);
    this.parameters = parameters;
  }

  /** A name and the text of the parentheses behind it, which is empty where there are none. */
  public static RoutineName of(SqlIdentifier name, String parentheses) {
    return new RoutineName(
        name.names,
        parentheses.isEmpty()
            ? null
            : new FunctionParser(new TokenCursor(parentheses)).parameters(),
        name.getParserPosition());
  }

  /** The parameters; null where the statement names none. */
  public @Nullable List<CreateFunction.Parameter> parameters() {
    return parameters;
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    super.unparse(writer, leftPrecedence, rightPrecedence);
    if (parameters != null) {
      writer.literal(
          parameters.stream()
              .map(each -> each.mode() == null ? each.type() : each.mode() + " " + each.type())
              .collect(Collectors.joining(", ", "(", ")")));
    }
  }
}
