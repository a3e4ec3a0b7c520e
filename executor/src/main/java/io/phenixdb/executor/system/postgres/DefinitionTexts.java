package io.phenixdb.executor.system.postgres;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.index.text.TextLanguage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Constraints and indexes as the SQL text that makes them, in PostgreSQL's words. Stateless. */
final class DefinitionTexts {
  private static final Pattern CALL = Pattern.compile("[\\w.\"]+\\(");

  private DefinitionTexts() {}

  /**
   * A constraint as ADD CONSTRAINT takes it.
   *
   * @param pretty whether without parentheses that nothing needs
   */
  static String constraint(TableConstraint constraint, boolean pretty, ObjectNaming naming) {
    TableDefinition table = constraint.table();
    return switch (constraint.kind()) {
      case TableConstraint.CHECK -> check(constraint, pretty, naming);
      case TableConstraint.TRIGGER ->
          "TRIGGER"
              + (constraint.isDeferrable() ? " DEFERRABLE" : "")
              + (constraint.isDeferred() ? " INITIALLY DEFERRED" : "");
      case TableConstraint.FOREIGN_KEY ->
          foreignKey(
              Objects.requireNonNull(constraint.foreign()),
              Objects.requireNonNull(table),
              Objects.requireNonNull(constraint.referenced()),
              naming);
      default -> ofIndex(Objects.requireNonNull(constraint.index()), constraint.kind(), naming);
    };
  }

  private static String check(TableConstraint constraint, boolean pretty, ObjectNaming naming) {
    CheckDefinition check = Objects.requireNonNull(constraint.check());
    TableDefinition table = constraint.table();
    String condition =
        pretty
            ? check.sql()
            : enclosed(PostgresText.expression(check.sql(), TypedNaming.of(naming, table)));
    return "CHECK ("
        + (table == null ? withKeyword(condition) : condition)
        + ")"
        + (check.noInherit() ? " NO INHERIT" : "")
        + (check.notValid() ? " NOT VALID" : "");
  }

  /** The check of a domain has VALUE in upper case. */
  private static String withKeyword(String condition) {
    StringBuilder text = new StringBuilder(condition);
    for (SqlTokens token = new SqlTokens(condition); token.next(); ) {
      if (token.kind() == SqlTokens.Kind.WORD && token.text().equals("value")) {
        text.replace(token.start(), token.end(), "VALUE");
      }
    }
    return text.toString();
  }

  private static String ofIndex(TableIndex index, char kind, ObjectNaming naming) {
    String words =
        switch (kind) {
          case TableConstraint.PRIMARY_KEY -> "PRIMARY KEY";
          case TableConstraint.EXCLUSION -> "EXCLUDE USING " + method(index);
          default -> index.nullsNotDistinct() ? "UNIQUE NULLS NOT DISTINCT" : "UNIQUE";
        };
    IndexConstraint constraint = index.constraint();
    String keys =
        IntStream.range(0, index.keys().size())
            .mapToObj(i ->
                key(index, i, naming) + (constraint == null ? "" : constraint.operatorClause(i)))
            .collect(Collectors.joining(", "));
    return words
        + " ("
        + keys
        + ")"
        + (index.condition() == null
            ? ""
            : " WHERE (" + PostgresText.expression(index.condition(), naming) + ")")
        + (constraint == null ? "" : constraint.timing());
  }

  private static String key(TableIndex index, int position, ObjectNaming naming) {
    IndexClauses.Key key = index.options().key(position);
    String operators =
        key.operatorClass() == null ? null : naming.operatorClass(key.operatorClass());
    return key(index.keys().get(position), naming)
        + new IndexClauses.Key(
                key.collation() == null ? null : collation(key.collation(), naming),
                operators,
                key.descending(),
                key.nullsFirst())
            .sql();
  }

  private static String collation(String written, ObjectNaming naming) {
    List<String> parts = Identifiers.folded(written);
    return text(
        naming.collationParts(
            new QualifiedName(parts.size() == 1 ? "" : parts.getFirst(), parts.getLast())));
  }

  private static String foreignKey(
      ForeignKeyDefinition key,
      TableDefinition table,
      TableDefinition referenced,
      ObjectNaming naming) {
    return "FOREIGN KEY ("
        + names(table, key.columns())
        + ") REFERENCES "
        + text(naming.parts(referenced.name()))
        + "("
        + names(referenced, key.referencedColumns())
        + ")"
        + (key.matchFull() ? " MATCH FULL" : "")
        + action(" ON UPDATE ", key.onUpdate())
        + action(" ON DELETE ", key.onDelete())
        + (key.setOnDelete() == null ? "" : " (" + names(table, key.columnsSetOnDelete()) + ")")
        + DdlText.timing(key);
  }

  private static String action(String words, @Nullable ReferentialAction action) {
    return action == null || action == ReferentialAction.NO_ACTION
        ? ""
        : words + action.name().replace('_', ' ');
  }

  private static String names(TableDefinition table, List<Integer> columns) {
    return columns.stream()
        .map(ordinal -> SchemaNames.quoted(table.columns().get(ordinal).name()))
        .collect(Collectors.joining(", "));
  }

  /**
   * The statement that makes an index.
   *
   * @param relationName names its table
   */
  static String index(
      TableIndex index, Function<QualifiedName, String> relationName, ObjectNaming objects) {
    ObjectNaming naming = TypedNaming.of(objects, index.table());
    String keys = index.text() == null ? keys(index, naming, ", ") : words(index, naming);
    VectorIndexDefinition vector = index.vector();
    return (index.unique() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ")
        + SchemaNames.quoted(index.name().name())
        + (index.isPartitioned() ? " ON ONLY " : " ON ")
        + relationName.apply(index.table().name())
        + " USING "
        + method(index)
        + " ("
        + keys
        + (vector == null ? "" : " " + naming.operatorClass(operatorClass(index)))
        + ")"
        + included(index, naming)
        + (index.nullsNotDistinct() ? " NULLS NOT DISTINCT" : "")
        + options(index.parameters())
        + (index.condition() == null
            ? ""
            : " WHERE " + PostgresText.expression(index.condition(), naming));
  }

  private static String keys(TableIndex index, ObjectNaming naming, String separator) {
    return IntStream.range(0, index.keys().size())
        .mapToObj(i -> key(index, i, naming))
        .collect(Collectors.joining(separator));
  }

  /** What a full-text index is over, as PostgreSQL writes it. */
  private static String words(TableIndex index, ObjectNaming naming) {
    String language = Objects.requireNonNull(index.text()).language();
    if (language.equals(TextLanguage.TSVECTOR.title())) {
      return keys(index, naming, ", ");
    }
    return "to_tsvector('" + language + "'::regconfig, " + keys(index, naming, " || ' ' || ") + ")";
  }

  /** The query of a view or materialized view; null for anything else. */
  static @Nullable String view(
      Relation relation, CatalogObjects objects, boolean pretty, ObjectNaming naming) {
    String sql = relation.sql();
    if (sql == null || relation.kind() == Relation.GRAPH) {
      return null;
    }
    ViewDefinition view = objects.catalog().view(relation.name());
    return PostgresText.view(sql, view == null ? List.of() : view.columnNames(), pretty, naming);
  }

  /** The rule that stands for a view's query. */
  static String rule(Relation relation, CatalogObjects objects, ObjectNaming naming) {
    return "CREATE RULE \"_RETURN\" AS\n    ON SELECT TO "
        + text(naming.parts(relation.name()))
        + " DO INSTEAD "
        + view(relation, objects, false, naming);
  }

  /** In parentheses, unless it has them. */
  private static String enclosed(String expression) {
    return expression.startsWith("(") && expression.endsWith(")")
        ? expression
        : "(" + expression + ")";
  }

  private static String text(List<String> name) {
    return name.stream().map(SchemaNames::quoted).collect(Collectors.joining("."));
  }

  private static String included(TableIndex index, ObjectNaming naming) {
    return index.included().isEmpty()
        ? ""
        : " INCLUDE ("
            + index.included().stream()
                .map(column -> key(column, naming))
                .collect(Collectors.joining(", "))
            + ")";
  }

  private static String options(Map<String, String> options) {
    return options.isEmpty()
        ? ""
        : " WITH ("
            + new TreeMap<>(options)
                .entrySet().stream()
                    .map(option -> option.getKey() + "=" + ObjectText.literal(option.getValue()))
                    .collect(Collectors.joining(", "))
            + ")";
  }

  /** A column of an index, or the expression that stands for one: a call needs no parentheses. */
  static String key(ColumnDefinition column, ObjectNaming naming) {
    if (!column.isHidden()) {
      return SchemaNames.quoted(column.name());
    }
    String text = key(Objects.requireNonNull(column.generationSql()), naming);
    // The stored text has one name for both string types.
    return ColumnDefinition.VARCHAR.equals(column.declaredType())
        ? text.replaceFirst("::text\\)$", "::character varying)")
        : text;
  }

  /** An expression in the key of an index or of partitions. */
  static String key(String sql, ObjectNaming naming) {
    String text = PostgresText.expression(sql, naming);
    return CALL.matcher(text).lookingAt() && text.endsWith(")") ? text : "(" + text + ")";
  }

  /** The access method of an index, by its name in pg_am. */
  static String method(TableIndex index) {
    VectorIndexDefinition vector = index.vector();
    if (index.inverted() && index.options().method() == null) {
      return "gin";
    }
    return vector == null
        ? Objects.requireNonNullElse(index.options().method(), "btree")
        : vector.method().name().toLowerCase(Locale.ROOT);
  }

  /** The operator class of a vector index, by its name in pg_opclass. */
  static String operatorClass(TableIndex index) {
    VectorElement element = index.keys().getFirst().type().element();
    String type =
        element == VectorElement.FLOAT16
            ? "halfvec"
            : element == VectorElement.BINARY ? "bit" : "vector";
    return type
        + switch (Objects.requireNonNull(index.vector()).distance()) {
          case EUCLIDEAN, EUCLIDEAN_SQUARED -> "_l2_ops";
          case COSINE -> "_cosine_ops";
          case DOT -> "_ip_ops";
          case MANHATTAN -> "_l1_ops";
          case HAMMING -> "_hamming_ops";
          case JACCARD -> "_jaccard_ops";
          case POINCARE -> "_poincare_ops";
          case ANGULAR -> "_angular_ops";
        };
  }
}
