package io.phenixdb.parser.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE [OR REPLACE] AGGREGATE name (parameters) (option = value, ...)}. */
public final class CreateAggregate extends VerbatimStatement {
  /** These let PostgreSQL compute the same result in another way. */
  private static final Set<String> HINTS =
      Set.of(
          "sspace",
          "finalfunc_modify",
          "combinefunc",
          "serialfunc",
          "deserialfunc",
          "msfunc",
          "minvfunc",
          "mstype",
          "msspace",
          "mfinalfunc",
          "mfinalfunc_extra",
          "mfinalfunc_modify",
          "minitcond",
          "sortop",
          "parallel");

  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says.
   *
   * @param transition the name behind SFUNC
   * @param finish the name behind FINALFUNC, or null
   * @param initial the text behind INITCOND, or null
   */
  public record Clauses(
      List<String> name,
      boolean replace,
      List<CreateFunction.Parameter> parameters,
      List<String> transition,
      String stateType,
      @Nullable List<String> finish,
      @Nullable String initial)
      implements NodePart {}

  private CreateAggregate(SqlParserPos position, Clauses clauses, String text) {
    super(position, "CREATE AGGREGATE", text);
    this.clauses = clauses;
  }

  /** Reads what follows CREATE AGGREGATE. */
  static CreateAggregate read(
      SqlParserPos start, boolean replace, TokenCursor reader, String text) {
    List<String> name = reader.qualifiedName();
    List<CreateFunction.Parameter> parameters = parameters(reader);
    List<String> transition = null;
    List<String> finish = null;
    String stateType = null;
    String initial = null;
    reader.expect("(");
    do {
      SqlParserPos place = reader.place();
      String option = reader.name();
      reader.skip("=");
      switch (option) {
        case "sfunc" -> transition = function(reader);
        case "finalfunc" -> finish = function(reader);
        case "stype" -> stateType = reader.until(",", ")");
        case "initcond" -> initial = value(reader);
        case "basetype" ->
            parameters = List.of(new CreateFunction.Parameter("", value(reader), null, null));
        default -> {
          if (!HINTS.contains(option)) {
            throw ParseError.unsupported(
                place, "the option " + option + " of an aggregate is not supported", null);
          }
          String unused = reader.sees(",") || reader.sees(")") ? "" : value(reader);
        }
      }
    } while (reader.take(","));
    reader.expect(")");
    if (transition == null || stateType == null) {
      throw ParseError.syntax(start, "an aggregate needs SFUNC and STYPE", null);
    }
    return new CreateAggregate(
        start,
        new Clauses(name, replace, parameters, transition, stateType, finish, initial),
        text);
  }

  /** The old syntax has no parameters before the options. */
  private static List<CreateFunction.Parameter> parameters(TokenCursor reader) {
    int mark = reader.mark();
    SqlParserPos place = reader.place();
    String written = reader.parenthesized();
    if (written != null && new TokenCursor(written).holdsAny(Set.of("order"))) {
      throw ParseError.unsupported(place, "ordered-set aggregates cannot be created", null);
    }
    boolean hasParameters = reader.sees("(");
    reader.reset(mark);
    return hasParameters ? new FunctionParser(reader).parameters() : List.of();
  }

  /** The types behind a function's name follow from those of the aggregate. */
  private static List<String> function(TokenCursor reader) {
    List<String> name = reader.qualifiedName();
    String unused = reader.parenthesized();
    return name;
  }

  private static String value(TokenCursor reader) {
    return reader.text() instanceof String literal ? literal : reader.until(",", ")");
  }
}
