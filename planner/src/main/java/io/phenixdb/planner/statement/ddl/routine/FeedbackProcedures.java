package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.binder.search.FeedbackTable;
import io.phenixdb.planner.catalog.context.ScoreTable;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The built-in procedures that create and fill a {@link FeedbackTable}. Their first argument names
 * a table, whose primary key decides their other parameters. Confined to one call.
 */
final class FeedbackProcedures {
  /** In a canonical text: the name of a setting, the user, or something in quotes to skip. */
  private static final Pattern SESSION_VALUE =
      Pattern.compile(
          "current_setting\\((?:CAST\\()?('[^']*')|\\b((?:CURRENT_|SESSION_)?USER|CURRENT_ROLE)\\b"
              + "|'[^']*'|\"[^\"]*\"");

  private final String name;
  private final DdlScope scope;
  private final SqlIdentifier written;
  private final TableDefinition subject;
  private final List<ColumnDefinition> key;
  private final @Nullable FeedbackTable feedback;

  private FeedbackProcedures(SqlCall call, DdlScope scope) {
    this.name = call.getOperator().getName();
    this.scope = scope;
    this.written = tableName(call);
    this.subject = scope.names().table(written);
    KeyDefinition primary = subject.primaryKey();
    if (primary == null) {
      throw StatementErrors.at(
          written,
          SqlState.INVALID_OBJECT_DEFINITION,
          name + " names rows by their primary key, which " + subject.name() + " lacks",
          "add a PRIMARY KEY");
    }
    this.key = primary.columns().stream().map(subject.columns()::get).toList();
    this.feedback = FeedbackTable.of(subject, scope.catalog());
  }

  /** The procedure that a call means, or null if none has its name. */
  static @Nullable FunctionDefinition find(SqlCall call, DdlScope scope) {
    List<String> name = call.getOperator().getNameAsId().names;
    if (name.size() > 1 && !name.get(name.size() - 2).equals("pg_catalog")) {
      return null;
    }
    return switch (name.getLast()) {
      case "enable_feedback" -> new FeedbackProcedures(call, scope).enable();
      case "reinforce_row" -> new FeedbackProcedures(call, scope).reinforceRow();
      case "reinforce_answer" -> new FeedbackProcedures(call, scope).reinforceAnswer();
      case "enable_consolidation" -> new FeedbackProcedures(call, scope).consolidation();
      case "create_memory" -> MemoryProcedure.of(tableName(call), scope);
      default -> null;
    };
  }

  private static SqlIdentifier tableName(SqlCall call) {
    if (call.operandCount() == 0 || !(call.operand(0) instanceof SqlCharStringLiteral literal)) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_FUNCTION,
          call.getOperator().getName() + " takes the name of a table in quotes first");
    }
    return new SqlIdentifier(
        Identifiers.parts(Objects.requireNonNull(literal.getValueAs(String.class))),
        literal.getParserPosition());
  }

  private FunctionDefinition enable() {
    scope.requireOwner(subject);
    QualifiedName table = feedback == null ? companion("_feedback") : feedback.table().name();
    ColumnDefinition vector = vector();
    return procedure(table)
        .with("is_new", String.valueOf(feedback == null))
        .with("constraint", FeedbackTable.CONSTRAINT)
        .with("distribution", distribution())
        .with("has_vectors", String.valueOf(vector != null))
        .with("vector_type", vector == null ? "vector" : vector.type().toString())
        .with("giver", giver())
        .with(
            "is_forced",
            String.valueOf(scope.catalog().rowPolicies().security(subject.id()).forced()))
        .build();
  }

  /** The subject's first column of vectors, or null. */
  private @Nullable ColumnDefinition vector() {
    return subject.visibleColumns().stream()
        .filter(column -> column.type().kind() == TypeKind.VECTOR)
        .findFirst()
        .orElse(null);
  }

  private FunctionDefinition consolidation() {
    scope.requireOwner(subject);
    TableDefinition known =
        scope.catalog().childrenOf(subject.id()).stream()
            .filter(ScoreTable::is)
            .findFirst()
            .orElse(null);
    QualifiedName scores = known == null ? companion("_score") : known.name();
    ColumnDefinition vector = vector();
    ColumnDefinition tenant = scope.catalog().tenantColumn(subject.id());
    return procedure(required().table().name())
        .parameter("every", "interval", "'1 day'")
        .parameter("similarity", "double precision", "NULL")
        .with("is_new", String.valueOf(known == null))
        .with("scores", ObjectText.name(scores))
        .with("pass", ObjectText.name(ScoreTable.pass(scores)))
        .with("constraint", ScoreTable.CONSTRAINT)
        .with("distribution", distribution())
        .with("is_scored", isAbout(Identifiers.quoted(scores.name())))
        .with("key_types", each(", ", i -> keyType(i)))
        .with("is_argument", each(" AND ", i -> "f." + keyColumn(i) + " = $" + (i + 1)))
        .with("tenant", tenant == null ? "CAST(0 AS integer)" : column("s", tenant))
        .with("has_vectors", String.valueOf(vector != null))
        .with("vector", vector == null ? "CAST(NULL AS vector(1))" : column("s", vector))
        .with("references", references())
        .build();
  }

  /** An expression for the rows that refer to the row {@code s}: its degree centrality. */
  private String references() {
    StringBuilder sum = new StringBuilder("0");
    for (TableDefinition child : scope.catalog().childrenOf(subject.id())) {
      for (ForeignKeyDefinition link : child.foreignKeysTo(subject.id()).toList()) {
        if (!Set.of(FeedbackTable.CONSTRAINT, ScoreTable.CONSTRAINT).contains(link.name())) {
          String refers =
              IntStream.range(0, link.columns().size())
                  .mapToObj(i ->
                      column("r", child.columns().get(link.columns().get(i)))
                          + " = "
                          + column("s", subject.columns().get(link.referencedColumns().get(i))))
                  .collect(Collectors.joining(" AND "));
          sum.append(
              " + (SELECT count(*) FROM %s AS r WHERE %s)"
                  .formatted(ObjectText.name(child.name()), refers));
        }
      }
    }
    return sum.toString();
  }

  private static String column(String alias, ColumnDefinition column) {
    return alias + "." + Identifiers.quoted(column.name());
  }

  private QualifiedName companion(String suffix) {
    return new QualifiedName(subject.name().schema(), subject.name().name() + suffix);
  }

  /** The clause that keeps a row of a companion table on the shard of its subject row. */
  private String distribution() {
    Distribution given = scope.catalog().sharding().of(subject.id());
    if (given == null || given.kind() != Distribution.Kind.HASH) {
      return "";
    }
    List<Integer> places =
        Arrays.stream(given.ordinals(subject))
            .mapToObj(ordinal -> key.indexOf(subject.columns().get(ordinal)))
            .toList();
    return places.isEmpty() || places.contains(-1)
        ? ""
        : places.stream()
            .map(this::keyColumn)
            .collect(Collectors.joining(", ", "DISTRIBUTED BY (", ")"));
  }

  /**
   * An expression for whose session this is, as far as the subject's policies ask. Tenants can
   * share a row, so the row does not tell whose feedback it is.
   */
  private String giver() {
    List<String> parts =
        scope.catalog().rowPolicies().of(subject.id()).stream()
            .filter(policy ->
                policy.command() == RowPolicy.Command.ALL
                    || policy.command() == RowPolicy.Command.SELECT)
            .map(RowPolicy::using)
            .filter(Objects::nonNull)
            .flatMap(sql -> SESSION_VALUE.matcher(sql).results())
            .map(FeedbackProcedures::sessionValue)
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .toList();
    return parts.isEmpty()
        ? "CAST(NULL AS text)"
        : "NULLIF(concat_ws('/', " + String.join(", ", parts) + "), '')";
  }

  private static @Nullable String sessionValue(MatchResult found) {
    return found.group(1) == null
        ? found.group(2)
        : "NULLIF(current_setting(" + found.group(1) + ", TRUE), '')";
  }

  private FunctionDefinition reinforceRow() {
    return withAmount(reinforcing()).build();
  }

  private FunctionDefinition reinforceAnswer() {
    ColumnDefinition vector = required().embedding();
    return withAmount(
            reinforcing()
                .parameter("question", "text", null)
                .parameter("embedding", "vector", "NULL"))
        .with("has_vectors", String.valueOf(vector != null))
        .with("vector_column", vector == null ? "" : ", embedding")
        .with("vector_value", vector == null ? "" : ", CASE WHEN first THEN embedding END")
        .with("vector_known", vector == null ? "TRUE" : "f.embedding IS NOT NULL")
        .build();
  }

  private static BuiltInProcedure withAmount(BuiltInProcedure procedure) {
    return procedure
        .parameter("amount", "double precision", "1")
        .parameter("given_at", "timestamptz", "now()");
  }

  private BuiltInProcedure reinforcing() {
    BuiltInProcedure procedure = procedure(required().table().name());
    for (int i = 0; i < key.size(); i++) {
      procedure.parameter("key" + (i + 1), keyType(i), null);
    }
    return procedure.with("is_given", each(" AND ", i -> subjectColumn(i) + " = $" + (i + 2)));
  }

  private FeedbackTable required() {
    if (feedback == null) {
      throw StatementErrors.at(
          written,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "table " + subject.name() + " takes no feedback",
          "its owner can run CALL enable_feedback('" + subject.name() + "')");
    }
    return feedback;
  }

  /**
   * The pieces that all bodies have. They call the subject {@code s} and the feedback {@code f}.
   */
  private BuiltInProcedure procedure(QualifiedName table) {
    ColumnDefinition tenant = copiedTenant();
    String tenantName = tenant == null ? "tenant" : Identifiers.quoted(tenant.name());
    return new BuiltInProcedure(name)
        .with("copies_tenant", String.valueOf(tenant != null))
        .with("tenant_name", tenantName)
        .with("tenant_column", tenant == null ? "" : ", " + tenantName)
        .with("tenant_value", tenant == null ? "" : ", s." + tenantName)
        .with(
            "same_tenant",
            tenant == null ? "TRUE" : "f.%s IS NOT DISTINCT FROM s.%1$s".formatted(tenantName))
        .parameter("table_name", "text", null)
        .with("subject", ObjectText.name(subject.name()))
        .with("feedback", ObjectText.name(table))
        .with("keys", each(", ", this::keyColumn))
        .with("subject_keys", each(", ", i -> Identifiers.quoted(key.get(i).name())))
        .with("copied_keys", each(", ", i -> subjectColumn(i) + " AS " + keyColumn(i)))
        .with("is_about", isAbout("f"))
        .with("is_subject", isAbout(Identifiers.quoted(table.name())));
  }

  /** The subject's tenant column if the feedback has it beside the key, or is to get it. */
  private @Nullable ColumnDefinition copiedTenant() {
    ColumnDefinition tenant = FeedbackTable.tenantOf(subject, scope.catalog());
    return tenant == null || key.contains(tenant) || (feedback != null && feedback.tenant() == null)
        ? null
        : tenant;
  }

  private String isAbout(String alias) {
    return each(" AND ", i -> subjectColumn(i) + " = " + alias + "." + keyColumn(i));
  }

  /**
   * The type of a parameter for a key. With a length or a scale, its cast could name another row.
   */
  private String keyType(int place) {
    DataType type = key.get(place).type();
    return switch (type.kind()) {
      case CHAR, VARCHAR -> "text";
      case DECIMAL -> "numeric";
      default -> type.toString();
    };
  }

  private String subjectColumn(int place) {
    return column("s", key.get(place));
  }

  /** A column of the key in a companion table. */
  private String keyColumn(int place) {
    String column = key.get(place).name();
    return Identifiers.quoted(
        feedback != null
            ? feedback.keys().get(place)
            : FeedbackTable.OWN_COLUMNS.contains(column) ? "row_" + column : column);
  }

  private String each(String separator, IntFunction<String> text) {
    return IntStream.range(0, key.size()).mapToObj(text).collect(Collectors.joining(separator));
  }
}
