package io.phenixdb.planner.rewrite.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Resolves the types that routines declare. Confined to one statement. */
public record RoutineTypes(PlanningContext context, QueryPlanning queries) {

  /**
   * The type of a text: a type of SQL, {@code record}, a table or view with or without {@code
   * %ROWTYPE}, or {@code table.column%TYPE}.
   *
   * @throws DatabaseException 42704, 42P01 or 42703 for a name that means nothing
   */
  public DeclaredType of(String text) {
    TypeReference.Collated written = TypeReference.Collated.of(text);
    if (written.collation().isEmpty()) {
      return uncollated(text);
    }
    DataType type = scalar(written.type());
    SqlIdentifier name = Trees.name(written.collation());
    return new DeclaredType.Scalar(
        Collation.apply(new CatalogNames(context).collation(name, type), type));
  }

  private DeclaredType uncollated(String text) {
    TypeReference reference = TypeReference.of(text);
    DeclaredType type = referenced(reference, text);
    return reference.array() ? type.asArray() : type;
  }

  private DeclaredType referenced(TypeReference reference, String text) {
    List<String> names = reference.names();
    if (reference.kind() == TypeReference.Kind.TYPE_OF && names.size() > 1) {
      return new DeclaredType.Scalar(
          column(requiredRow(names.subList(0, names.size() - 1)), names.getLast()));
    } else if (reference.kind() == TypeReference.Kind.ROW_OF) {
      return requiredRow(names);
    } else if (names.equals(List.of(FunctionDefinition.RECORD))) {
      return DeclaredType.Row.RECORD;
    } else if (names.equals(List.of(FunctionDefinition.VOID))) {
      return new DeclaredType.Scalar(DataType.VARCHAR);
    }
    try {
      DataType type = resolved(text);
      return type.row() instanceof RowType row
          ? DeclaredType.Row.of(row)
          : new DeclaredType.Scalar(
              type,
              PostgresType.named(text.toLowerCase(Locale.ROOT)) instanceof PostgresType named
                      && named.isReference()
                  ? named
                  : null);
    } catch (RuntimeException noType) {
      DeclaredType.Row row = names.isEmpty() ? null : row(names);
      if (row == null) {
        throw noType;
      }
      return row;
    }
  }

  /** The id of the domain that the text of a type names, or that its elements are of; else 0. */
  public static long domainId(String written, PlanningContext context) {
    String text = TypeReference.Collated.of(written).type();
    TypeReference.Kind kind = TypeReference.of(text).kind();
    return context.catalog().hasTypes()
            && kind != TypeReference.Kind.TYPE_OF
            && kind != TypeReference.Kind.ROW_OF
        ? DomainValue.domainId(StoredSql.type(text).getTypeNameSpec(), context)
        : 0;
  }

  private DataType resolved(String text) {
    // A routine and its callers must agree on this type.
    return switch (text.toLowerCase(Locale.ROOT).replace(" ", "")) {
      case "bpchar" -> DataType.ANY_CHAR;
      case "bpchar[]" -> DataType.array(DataType.ANY_CHAR);
      default -> queries.type(StoredSql.type(text));
    };
  }

  /** Whether the text of a type is {@code record}, which takes any row. */
  public static boolean isRecord(String text) {
    return text.equalsIgnoreCase(FunctionDefinition.RECORD);
  }

  /** The type of a parameter; 0A000 for a record. */
  public DataType scalar(String text) {
    DeclaredType type = of(text);
    if (type instanceof DeclaredType.Scalar scalar) {
      return scalar.type().withCollation(null);
    } else if (!type.equals(DeclaredType.Row.RECORD)) {
      return resolved(text);
    }
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "only an input parameter of PL/pgSQL can have type record; name a composite type");
  }

  /** What a function returns: one value, or a row of its output parameters or its result type. */
  public DeclaredType result(FunctionDefinition function) {
    List<FunctionDefinition.Parameter> outputs = function.outputs();
    if (outputs.isEmpty()) {
      return of(requireNonNull(function.result()));
    }
    List<DeclaredType.Field> fields = new ArrayList<>();
    for (FunctionDefinition.Parameter output : outputs) {
      String name = output.name().isEmpty() ? "column" + (fields.size() + 1) : output.name();
      fields.add(new DeclaredType.Field(name, scalar(output.type())));
    }
    return new DeclaredType.Row(fields);
  }

  private static DataType column(DeclaredType.Row row, String name) {
    return row.fields().stream()
        .filter(field -> field.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new DatabaseException(
                SqlState.UNDEFINED_COLUMN, "column \"" + name + "\" does not exist"))
        .type();
  }

  private DeclaredType.Row requiredRow(List<String> names) {
    if (row(names) instanceof DeclaredType.Row row) {
      return row;
    }
    String name = String.join(".", names);
    String schema =
        names.size() == 1 ? SystemTableDefinitions.PG_CATALOG : names.get(names.size() - 2);
    throw SystemTableDefinitions.find(schema, names.getLast()) == null
        ? new DatabaseException(
            SqlState.UNDEFINED_TABLE, "relation \"" + name + "\" does not exist")
        : new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "a type cannot be taken from the system table " + name + "; name the type, or record");
  }

  private DeclaredType.@Nullable Row row(List<String> names) {
    if (context.find(names, context.catalog()::table) instanceof TableDefinition table) {
      return DeclaredType.Row.of(table);
    }
    if (context.find(names, context.catalog()::view) == null) {
      return null;
    }
    SqlParserPos nowhere = SqlParserPos.ZERO;
    return DeclaredType.Row.of(
        queries.columns(
            Selects.of(
                nowhere,
                SqlNodeList.of(SqlIdentifier.star(nowhere)),
                new SqlIdentifier(names, nowhere),
                null)));
  }
}
