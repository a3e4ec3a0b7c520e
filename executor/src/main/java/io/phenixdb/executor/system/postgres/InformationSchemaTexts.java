package io.phenixdb.executor.system.postgres;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The defaults of columns and the queries of views as information_schema shows them to PostgreSQL's
 * clients. Stateless.
 */
public final class InformationSchemaTexts {
  private InformationSchemaTexts() {}

  /** Names stay as they were written. */
  private static final class Written implements ObjectNaming {
    @Override
    public List<String> parts(QualifiedName name) {
      return name.schema().isEmpty() || name.schema().equals(Catalog.DEFAULT_SCHEMA)
          ? List.of(name.name())
          : List.of(name.schema(), name.name());
    }

    @Override
    public List<String> functionParts(QualifiedName name) {
      return parts(name);
    }

    @Override
    public String quoted(String name) {
      return SchemaNames.quoted(name);
    }

    @Override
    public String relation(String text) {
      List<String> names = Identifiers.folded(text);
      return names.size() == 2
          ? parts(new QualifiedName(names.getFirst(), names.getLast())).stream()
              .map(this::quoted)
              .collect(Collectors.joining("."))
          : text;
    }
  }

  /** The default of a column in PostgreSQL's words, or null. */
  public static @Nullable String text(ColumnDefinition column, Catalog catalog) {
    String sql = Attribute.defaultValue(column, catalog);
    return sql == null ? null : PostgresText.expression(sql, new Written());
  }

  /** An expression in PostgreSQL's words. */
  public static String expression(String sql) {
    return PostgresText.expression(sql, new Written());
  }

  /** The query of a view in PostgreSQL's words. */
  public static String text(ViewDefinition view) {
    return PostgresText.view(view.sql(), view.columnNames(), false, new Written());
  }
}
