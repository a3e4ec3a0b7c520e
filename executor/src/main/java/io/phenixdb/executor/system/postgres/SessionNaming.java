package io.phenixdb.executor.system.postgres;

import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.logical.operator.PostgresSignatures;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Names of objects as a session has to write them: with a schema where it needs one. Immutable. */
record SessionNaming(CatalogObjects objects, SchemaNames schemas) implements ObjectNaming {
  @Override
  public List<String> parts(QualifiedName written) {
    QualifiedName name =
        written.schema().isEmpty()
            ? new QualifiedName(Catalog.DEFAULT_SCHEMA, written.name())
            : written;
    if (written.schema().isEmpty()
        && (!exists(name) || PostgresType.named(written.name()) != null)) {
      return List.of(written.name());
    }
    return schemas.isVisible(name, this::exists)
        ? List.of(name.name())
        : List.of(schemas.shown(name.schema()), name.name());
  }

  @Override
  public List<String> functionColumns(QualifiedName name) {
    List<FunctionDefinition> overloads = objects.catalog().overloads(name);
    if (overloads.size() != 1) {
      return List.of();
    }
    FunctionDefinition function = overloads.getFirst();
    List<String> outputs =
        function.outputs().stream().map(FunctionDefinition.Parameter::name).toList();
    if (!outputs.isEmpty()) {
      return outputs.size() > 1 && !outputs.contains("") ? outputs : List.of();
    }
    List<String> type = TypeReference.of(Objects.requireNonNull(function.result())).names();
    return !type.isEmpty()
            && objects
                    .catalog()
                    .table(
                        new QualifiedName(
                            type.size() > 1 ? type.getFirst() : Catalog.DEFAULT_SCHEMA,
                            type.getLast()))
                instanceof TableDefinition table
        ? table.visibleColumns().stream().map(ColumnDefinition::name).toList()
        : List.of();
  }

  @Override
  public List<String> functionParts(QualifiedName written) {
    Catalog catalog = objects.catalog();
    // A stored text gives a user's function its schema if a built-in one has that name.
    if (!catalog.hasFunction(written) && BuiltInNames.contains(written.name())) {
      boolean hidden =
          schemas.forDump()
              && catalog.hasFunction(new QualifiedName(Catalog.DEFAULT_SCHEMA, written.name()))
              && objects.extensions().needsSearchPath();
      return hidden
          ? List.of(SystemTableDefinitions.PG_CATALOG, written.name())
          : List.of(written.name());
    }
    QualifiedName name =
        catalog.hasFunction(written)
            ? written
            : new QualifiedName(Catalog.DEFAULT_SCHEMA, written.name());
    return !catalog.hasFunction(name)
            || (schemas.isVisible(name, catalog::hasFunction)
                && PostgresSignatures.of(name.name()).isEmpty())
        ? List.of(name.name())
        : List.of(schemas.shown(name.schema()), name.name());
  }

  @Override
  public @Nullable Signature signature(QualifiedName written, int arguments) {
    if (written.schema().isEmpty() && BuiltInNames.contains(written.name())) {
      return null;
    }
    QualifiedName name =
        written.schema().isEmpty()
            ? new QualifiedName(Catalog.DEFAULT_SCHEMA, written.name())
            : written;
    // Defaults and VARIADIC let a function take other numbers of arguments.
    List<FunctionDefinition> candidates =
        objects.catalog().overloads(name).stream()
            .filter(each ->
                each.inputs().size() == arguments
                    || each.inputs().stream()
                        .anyMatch(input ->
                            input.defaultSql() != null
                                || input.mode() == FunctionDefinition.Mode.VARIADIC))
            .toList();
    if (candidates.size() != 1) {
      return null;
    }
    FunctionTexts texts = new FunctionTexts(objects, schemas, new TypeNames(objects, schemas));
    FunctionDefinition function = candidates.getFirst();
    return new Signature(
        function.inputs().stream()
            .map(input ->
                input.mode() == FunctionDefinition.Mode.VARIADIC ? "" : texts.type(input.type()))
            .toList(),
        texts.result(function));
  }

  @Override
  public List<String> collationParts(QualifiedName written) {
    Map<QualifiedName, Collation> all = objects.catalog().collations();
    QualifiedName name =
        written.schema().isEmpty()
            ? new QualifiedName(Catalog.DEFAULT_SCHEMA, written.name())
            : written;
    if (!all.containsKey(name)) {
      return ObjectNaming.super.collationParts(written);
    }
    return schemas.isVisible(name, all::containsKey)
        ? List.of(name.name())
        : List.of(schemas.shown(name.schema()), name.name());
  }

  @Override
  public String operatorClass(String name) {
    return schemas.prefix(Extension.ofClass(name)) + name;
  }

  private boolean exists(QualifiedName name) {
    return objects.relation(name) != null || objects.catalog().type(name) != null;
  }

  @Override
  public String quoted(String name) {
    return SchemaNames.quoted(name);
  }

  @Override
  public String relation(String text) {
    Relation found = find(text);
    return found == null ? text : schemas.text(found.name(), this::exists);
  }

  /** The relation that a stored text names, or null. */
  @Nullable Relation find(String text) {
    List<String> written = ObjectNames.parts(text);
    // A stored text may name the database that this one was copied from.
    List<String> local = written.subList(Math.max(0, written.size() - 2), written.size());
    Relation found = ObjectNames.find(local, schemas, objects::relation);
    if (found == null && written.size() == 1) {
      // The text was written where the default schema went without saying.
      found = objects.relation(new QualifiedName(Catalog.DEFAULT_SCHEMA, written.getFirst()));
    }
    return found;
  }
}
