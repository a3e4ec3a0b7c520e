package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.routine.CreateFunction;
import io.phenixdb.parser.routine.RoutineName;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.rewrite.routine.Polymorphism;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.WrittenSql;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds functions and procedures by their names and the types of their inputs. */
public final class RoutineNames {
  /** The types that are held as TEXT or BIGINT but are none; VARCHAR has two names. */
  private static final Pattern ALIAS =
      Pattern.compile(
          "(?:\\W?pg_catalog\\W+|character\\s+)?\\W?(name|oid|reg[a-z]+|var(?=char|ying))(?:char|ying)?\\b.*");

  private final DdlScope scope;
  private final RoutineTypes types;

  /** Looks into the catalog of a statement. */
  public RoutineNames(DdlScope scope) {
    this.scope = scope;
    this.types = new RoutineTypes(scope.context(), scope.queries());
  }

  /** The routine of a name; 42883 when there is none. */
  public FunctionDefinition required(RoutineName name) {
    FunctionDefinition function = find(name);
    if (function == null) {
      throw missing(name);
    }
    return function;
  }

  static RuntimeException missing(RoutineName name) {
    return StatementErrors.at(
        name,
        SqlState.UNDEFINED_FUNCTION,
        "function " + CanonicalText.of(name) + " does not exist");
  }

  /**
   * Whether PostgreSQL takes a name for another overload than the one found. A type that is taken
   * from a text column is stored as VARCHAR, so that fits any text type.
   */
  boolean meansOther(RoutineName name, FunctionDefinition found) {
    if (!(name.parameters() instanceof List<CreateFunction.Parameter> parameters)) {
      return false;
    }
    List<CreateFunction.Parameter> written =
        parameters.stream().filter(each -> !"OUT".equals(each.mode())).toList();
    List<String> stored =
        found.parameters().stream()
            .filter(each -> each.mode() != FunctionDefinition.Mode.OUT)
            .map(each -> spelling(each.type()))
            .toList();
    return IntStream.range(0, written.size())
        .anyMatch(i ->
            !written.get(i).type().contains("%")
                && !stored.get(i).equals("var")
                && !stored.get(i).equals(spelling(written.get(i).type())));
  }

  /** The routine of a name, or null; 42725 when the name alone does not tell. */
  @Nullable FunctionDefinition find(RoutineName name) {
    List<FunctionDefinition> all = UserFunctionNames.named(name.names, scope.context());
    List<CreateFunction.Parameter> written = name.parameters();
    if (written == null && all.size() > 1) {
      throw StatementErrors.at(
          name,
          SqlState.AMBIGUOUS_FUNCTION,
          "there are several functions " + CatalogNames.text(name),
          "write the types of its arguments");
    }
    return all.stream()
        .filter(each ->
            written == null
                || identity(each.parameters())
                    .equals(identity(written.stream().map(RoutineNames::parameter).toList())))
        .findFirst()
        .orElse(null);
  }

  /** Another routine with the same name and types of inputs, or null. */
  @Nullable FunctionDefinition twin(FunctionDefinition function) {
    return scope.catalog().overloads(function.name()).stream()
        .filter(other ->
            other.id() != function.id()
                && identity(other.parameters()).equals(identity(function.parameters())))
        .findFirst()
        .orElse(null);
  }

  /** Whether PostgreSQL tells the inputs of two twins apart, as it does NAME, TEXT and domains. */
  boolean differ(FunctionDefinition one, FunctionDefinition twin) {
    return !spellings(one).equals(spellings(twin));
  }

  private List<String> spellings(FunctionDefinition function) {
    return function.inputs().stream().map(each -> spelling(each.type())).toList();
  }

  private String spelling(String type) {
    long domainId = RoutineTypes.domainId(type, scope.context());
    Matcher alias = ALIAS.matcher(type.toLowerCase(Locale.ROOT));
    return domainId != 0 ? Long.toString(domainId) : alias.matches() ? alias.group(1) : "";
  }

  /** Lengths and precisions do not tell routines apart. */
  private List<Long> identity(List<Parameter> parameters) {
    return parameters.stream()
        .filter(each -> each.mode() != FunctionDefinition.Mode.OUT)
        .map(each -> oid(each.type()))
        .toList();
  }

  private long oid(String written) {
    Long polymorphic = Polymorphism.oid(written);
    if (polymorphic != null) {
      return polymorphic;
    }
    if (RoutineTypes.isRecord(written)) {
      return PostgresType.RECORD.oid();
    }
    DataType type = types.scalar(written);
    return PostgresType.oid(type.kind() == TypeKind.VARCHAR ? DataType.VARCHAR : type);
  }

  static Parameter parameter(CreateFunction.Parameter written) {
    String mode = written.mode();
    return new Parameter(
        written.name(),
        written.type(),
        WrittenSql.storedExpression(written.defaultSql()),
        mode == null ? null : FunctionDefinition.Mode.valueOf(mode));
  }
}
