package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.routine.Block;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.CreateFunction;
import io.phenixdb.parser.routine.RoutineName;
import io.phenixdb.parser.routine.RoutineStatement;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.routine.InterpretedCalls;
import io.phenixdb.planner.rewrite.routine.Polymorphism;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.planner.syntax.stored.WrittenSql;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans the definitions of functions and procedures. */
public final class FunctionPlanner {
  private static final Pattern MODIFIED_TYPE =
      Pattern.compile(
          "(?i)^(numeric|decimal|varchar|character\\s+varying|time(?:stamp)?(?:tz)?)\\s*\\([\\d\\s,]+\\)");

  private static final Pattern CHAR_TYPE =
      Pattern.compile(
          "(?i)^(?:char|character|bpchar)(?:\\s*\\(\\s*\\d+\\s*\\))?(?=\\s*(?:$|\\[|array\\b))");

  private static final Pattern INTERVAL_TYPE =
      Pattern.compile(
          "(?i)^(interval)(?:\\s+(?:year|month|day|hour|minute|second|to)\\b|\\s*\\([\\d\\s,]+\\))+");

  private final DdlScope scope;
  private final RoutineTypes types;
  private final RoutineNames names;

  /** Plans with the catalog and the names of a statement. */
  public FunctionPlanner(DdlScope scope) {
    this.scope = scope;
    this.types = new RoutineTypes(scope.context(), scope.queries());
    this.names = new RoutineNames(scope);
  }

  /** Plans CREATE FUNCTION and CREATE PROCEDURE. */
  public Command create(CreateFunction statement) {
    CreateFunction.Clauses clauses = statement.clauses;
    SqlIdentifier written = new SqlIdentifier(clauses.name(), statement.getParserPosition());
    boolean temporary =
        !written.isSimple()
            && written.names.getFirst().equals(PlanningContext.POSTGRES_TEMPORARY_SCHEMA);
    QualifiedName name =
        temporary ? scope.names().createdTemporary(written) : scope.names().created(written);
    FunctionDefinition fresh = definition(0, name, clauses, clauses.body(), null);
    check(statement, fresh);
    var _ = fresh.withTypes(this::usable);
    FunctionDefinition known = names.twin(fresh);
    if (known != null) {
      requireReplaceable(statement, known, fresh);
    }
    List<CatalogChange> changes = new ArrayList<>();
    if (temporary && !scope.names().hasTemporarySchema()) {
      changes.add(new CatalogChange.CreateSchema(name.schema()));
    }
    Set<Reference> used = new HashSet<>();
    String body =
        isAtomic(clauses) && !isBoundOnce(clauses)
            ? new AtomicBody(fresh, scope, used)
                .text(
                    Body.split(clauses.body()).stream()
                        .map(sql -> StoredSql.statement(sql.text()))
                        .toList())
            : clauses.body();
    long id = known == null ? scope.newId() : known.id();
    changes.add(new CatalogChange.PutFunction(definition(id, name, clauses, body, known)));
    if (!used.isEmpty()) {
      changes.add(new CatalogChange.Bind(List.of(new Binding(id, body, List.copyOf(used)))));
    }
    return DdlScope.changed(statement.title(), changes);
  }

  private static Command put(Statement statement, FunctionDefinition function) {
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.PutFunction(function)));
  }

  private FunctionDefinition definition(
      long id,
      QualifiedName name,
      CreateFunction.Clauses clauses,
      String body,
      @Nullable FunctionDefinition replaced) {
    boolean restricted = replaced != null && replaced.traits().restricted();
    FunctionDefinition plain =
        new FunctionDefinition(
            id,
            name,
            clauses.parameters().stream().map(RoutineNames::parameter).toList(),
            result(clauses),
            clauses.columns().stream().map(RoutineNames::parameter).toList(),
            clauses.rows(),
            clauses.procedural()
                ? FunctionDefinition.Language.PLPGSQL
                : FunctionDefinition.Language.SQL,
            isBoundOnce(clauses) ? WrittenSql.storedQuery(body) : body,
            false,
            replaced == null ? null : replaced.comment(),
            new FunctionDefinition.Options(
                clauses.procedure(),
                null,
                false,
                Map.of(),
                restricted,
                null,
                isBoundOnce(clauses),
                FunctionDefinition.hasJsonOperator(body)));
    return changed(plain.withTypes(this::resolved), clauses.traits());
  }

  /** Output parameters decide the result, and RETURNS must agree with them. */
  private @Nullable String result(CreateFunction.Clauses clauses) {
    List<String> outputs =
        clauses.parameters().stream()
            .filter(each -> "OUT".equals(each.mode()) || "INOUT".equals(each.mode()))
            .map(CreateFunction.Parameter::type)
            .toList();
    if (outputs.isEmpty()) {
      return clauses.result();
    }
    String implied = outputs.size() == 1 ? outputs.getFirst() : FunctionDefinition.RECORD;
    if (clauses.result() instanceof String written) {
      checkResult(written, implied, outputs.size());
    }
    return implied;
  }

  private void checkResult(String written, String implied, int outputs) {
    if (!written.equalsIgnoreCase(implied)
        && !Polymorphism.is(implied)
        && !RoutineTypes.isRecord(written)
        && (outputs > 1
            || types.scalar(resolved(written)).kind() != types.scalar(resolved(implied)).kind())) {
      throw StatementErrors.at(
          null,
          SqlState.INVALID_FUNCTION_DEFINITION,
          "RETURNS " + written + " contradicts the OUT parameters, which give the type " + implied);
    }
  }

  private static boolean isBoundOnce(CreateFunction.Clauses clauses) {
    return isAtomic(clauses) && InterpretedCalls.isOneQuery(clauses.body());
  }

  private static boolean isAtomic(CreateFunction.Clauses clauses) {
    return clauses.standardBody()
        && !clauses.procedural()
        && clauses.parameters().stream().noneMatch(each -> Polymorphism.is(each.type()));
  }

  /**
   * A type as it is stored. One that is taken from a column does not follow that column. PostgreSQL
   * neither rounds nor truncates arguments and results.
   */
  private String resolved(String type) {
    String named =
        TypeReference.of(type).kind() == TypeReference.Kind.TYPE_OF
            ? types.scalar(type).toString()
            : type;
    return withoutModifier(named);
  }

  /** The text of a parameter's type without its length or precision, which PostgreSQL ignores. */
  public static String withoutModifier(String type) {
    String unpadded = CHAR_TYPE.matcher(type).replaceFirst("bpchar");
    return MODIFIED_TYPE
        .matcher(INTERVAL_TYPE.matcher(unpadded).replaceFirst("$1"))
        .replaceFirst("$1");
  }

  private static FunctionDefinition changed(
      FunctionDefinition function, CreateFunction.Traits traits) {
    FunctionDefinition.Options old = function.traits();
    Map<String, String> settings =
        new HashMap<>(traits.settings().containsKey("all") ? Map.of() : old.settings());
    traits
        .settings()
        .forEach((name, value) -> settings.compute(name, (key, before) -> value.orElse(null)));
    return function.with(
        Objects.requireNonNullElse(traits.strict(), function.strict()),
        new FunctionDefinition.Options(
            old.procedure(),
            traits.volatility() == null
                ? old.volatility()
                : FunctionDefinition.Volatility.valueOf(traits.volatility()),
            Objects.requireNonNullElse(traits.definer(), old.definer()),
            settings,
            old.restricted(),
            old.aggregate(),
            old.standardBody(),
            old.looseJson()));
  }

  /**
   * Refuses types that do not exist and syntax errors. The tables that a body names may come later.
   */
  private void check(CreateFunction statement, FunctionDefinition function) {
    if (!Polymorphism.isDecidable(function)) {
      throw invalid(statement, "a polymorphic result needs a parameter of the same family");
    }
    FunctionDefinition example =
        function.withTypes(
            type -> !Polymorphism.is(type) ? type : Polymorphism.isArray(type) ? "TEXT[]" : "TEXT");
    boolean procedural = function.language() == FunctionDefinition.Language.PLPGSQL;
    for (Parameter parameter : example.parameters()) {
      if (procedural && parameter.mode() == null && RoutineTypes.isRecord(parameter.type())) {
        continue;
      }
      if (types.scalar(parameter.type()).component() == null
          && parameter.mode() == FunctionDefinition.Mode.VARIADIC) {
        throw invalid(statement, "a VARIADIC parameter must be an array");
      }
    }

    if (function.isOfTriggers() && (!procedural || !function.parameters().isEmpty())) {
      throw invalid(statement, "a trigger function is written in PL/pgSQL and has no parameters");
    }
    // A dump defines a function before the table whose rows it returns.
    if (!function.isOfTriggers() && (!function.rows() || !function.outputs().isEmpty())) {
      var unused = types.result(example);
    }
    Body body = procedural ? Body.ofPlpgsql(function.body()) : Body.ofSql(function.body(), false);
    checkSyntax(body);
    checkReturns(function, body);
    checkCursors(body);
  }

  /** Refuses an OPEN or a loop whose arguments fit no cursor of that name. */
  private static void checkCursors(Body body) {
    Map<String, List<Block.Cursor>> cursors =
        Stream.concat(Stream.of(body.block()), body.lines().keySet().stream())
            .flatMap(step ->
                step instanceof Block block ? block.declarations().stream() : Stream.empty())
            .filter(Block.Cursor.class::isInstance)
            .map(Block.Cursor.class::cast)
            .collect(Collectors.groupingBy(Block.Cursor::name));
    for (Step step : body.lines().keySet()) {
      if ((step instanceof Step.ForCursor loop ? loop.open() : step) instanceof Step.Open open
          && open.query() == null
          && cursors.get(open.cursor()) instanceof List<Block.Cursor> named
          && named.stream().allMatch(cursor -> cursor.placed(open.arguments()) == null)) {
        throw StatementErrors.at(
            null,
            SqlState.SYNTAX_ERROR,
            "cursor \"" + open.cursor() + "\" needs one argument for each parameter");
      }
    }
  }

  /** Refuses a RETURN that lacks the value of its function, or has one that nothing takes. */
  private static void checkReturns(FunctionDefinition function, Body body) {
    boolean wanted =
        !function.rows()
            && function.outputs().isEmpty()
            && !FunctionDefinition.VOID.equals(function.result());
    body.lines()
        .forEach((step, line) -> {
          if (step instanceof Step.Return back && wanted == (back.value() == null)) {
            throw StatementErrors.at(
                null,
                wanted || function.traits().procedure()
                    ? SqlState.SYNTAX_ERROR
                    : SqlState.DATATYPE_MISMATCH,
                "line "
                    + line
                    + " of the body: RETURN "
                    + (wanted ? "needs a" : "takes no")
                    + " value in this routine");
          }
        });
  }

  /** Refuses a body with a statement that cannot be parsed. */
  static void checkSyntax(Body body) {
    for (Sql sql : body.statements()) {
      try {
        var unused = StoredSql.statement(sql.text());
      } catch (ParseError e) {
        // What is not supported may stand in a branch that never runs.
        if (e.sqlState().equals(ParseError.SYNTAX_ERROR)) {
          throw StatementErrors.at(
              null, SqlState.SYNTAX_ERROR, "line " + sql.line() + " of the body: " + e.sentence());
        }
      }
    }
  }

  private static RuntimeException invalid(SqlNode place, String why) {
    return StatementErrors.at(place, SqlState.INVALID_FUNCTION_DEFINITION, why);
  }

  private void requireReplaceable(
      CreateFunction statement, FunctionDefinition known, FunctionDefinition fresh) {
    if (names.differ(known, fresh)) {
      throw StatementErrors.unsupported(
          statement,
          "overloads of " + known.name().name() + " cannot differ only in a domain or a text type",
          "give it another name, or drop the other one first");
    }
    if (!statement.clauses.replace()) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_FUNCTION,
          "function \"" + known.name().name() + "\" already exists with the same argument types",
          "write CREATE OR REPLACE");
    }
    if (known.isOfTriggers() != fresh.isOfTriggers()
        || known.traits().aggregate() != null
        || known.traits().procedure() != fresh.traits().procedure()) {
      throw invalid(
          statement,
          "the kind of routine " + known.name().name() + " cannot change; drop it first");
    }
    if (defaults(fresh) < defaults(known)) {
      throw invalid(
          statement, "a default of a parameter cannot be removed; drop the routine first");
    }
  }

  private static long defaults(FunctionDefinition function) {
    return function.inputs().stream().filter(each -> each.defaultSql() != null).count();
  }

  /** Plans the other statements about routines and triggers. */
  public Command plan(RoutineStatement statement) {
    return switch (statement.action) {
      case RoutineStatement.Drop drop -> drop(statement, drop);
      case RoutineStatement.Alter alter ->
          put(statement, changed(names.required(alter.name()), alter.traits()));
      case RoutineStatement.Comment comment ->
          put(
              statement,
              names
                  .required(comment.name())
                  .withComment("".equals(comment.comment()) ? null : comment.comment()));
      case RoutineStatement.Rename rename -> put(statement, renamed(statement, rename));
      case RoutineStatement.DropTrigger drop -> new TriggerPlanner(scope).drop(statement, drop);
      case RoutineStatement.RenameTrigger rename ->
          new TriggerPlanner(scope).rename(statement, rename);
      case RoutineStatement.CreateHashClass create -> hashClass(statement, create);
      case RoutineStatement.Do block -> CallPlanner.anonymous(block.body(), scope);
    };
  }

  private FunctionDefinition renamed(SqlNode place, RoutineStatement.Rename rename) {
    FunctionDefinition function = names.required(rename.name());
    String old = function.name().name();
    String schema =
        scope
            .context()
            .schemaNamed(Objects.requireNonNullElse(rename.schema(), function.name().schema()));
    FunctionDefinition renamed =
        function.named(
            new QualifiedName(schema, Objects.requireNonNullElse(rename.newName(), old)));
    if (old.equals(rename.newName()) || names.twin(renamed) != null) {
      throw StatementErrors.at(
          place, SqlState.DUPLICATE_FUNCTION, "function " + renamed.name() + " already exists");
    }
    return renamed;
  }

  private Command hashClass(RoutineStatement statement, RoutineStatement.CreateHashClass create) {
    if (scope.catalog().hasFunction(scope.names().created(create.name()))) {
      throw StatementErrors.at(
          statement, SqlState.DUPLICATE_OBJECT, "an operator class of this name already exists");
    }
    return scope.inStages(
        statement.title(), List.of(now -> new FunctionPlanner(now).create(create.function())));
  }

  private Command drop(RoutineStatement statement, RoutineStatement.Drop drop) {
    DropSet drops = new DropSet(scope, drop.cascade());
    for (RoutineName name : drop.names()) {
      FunctionDefinition function = names.find(name);
      if (function != null && !names.meansOther(name, function)) {
        drops.add(function);
      } else if (!drop.ifExists()) {
        throw RoutineNames.missing(name);
      }
    }
    if (drops.afterColumns(statement, now -> new FunctionPlanner(now).drop(statement, drop))
        instanceof Command staged) {
      return staged;
    }
    List<CatalogChange> changes = drops.changes(statement);
    return changes.isEmpty()
        ? DdlScope.skipped(
            statement.title(),
            "function \"" + CatalogNames.text(drop.names().getFirst()) + "\" does not exist")
        : DdlScope.changed(statement.title(), changes);
  }

  /** A type of a signature; 42501 without USAGE on it. */
  private String usable(String type) {
    List<String> name = TypeReference.of(type).names();
    new AccessCheck(scope.context())
        .requireType(name.isEmpty() ? null : scope.context().findType(name));
    if (RoutineTypes.domainId(type, scope.context()) != 0) {
      scope.refuseArrayOfArrays(StoredSql.type(type));
    }
    return type;
  }
}
