package io.phenixdb.graphql;

import graphql.Scalars;
import graphql.schema.DataFetcher;
import graphql.schema.FieldCoordinates;
import graphql.schema.GraphQLArgument;
import graphql.schema.GraphQLCodeRegistry;
import graphql.schema.GraphQLEnumType;
import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLInputObjectField;
import graphql.schema.GraphQLInputObjectType;
import graphql.schema.GraphQLInputType;
import graphql.schema.GraphQLList;
import graphql.schema.GraphQLNonNull;
import graphql.schema.GraphQLObjectType;
import graphql.schema.GraphQLOutputType;
import graphql.schema.GraphQLScalarType;
import graphql.schema.GraphQLSchema;
import graphql.schema.GraphQLType;
import graphql.schema.GraphQLTypeReference;
import io.phenixdb.graphql.Table.Column;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Derives the GraphQL schema from tables. Confined to one thread. */
final class SchemaBuilder {
  /** What follows a table's name in the names of its other types and fields. */
  static final List<String> SUFFIXES =
      List.of(
          "_filter",
          "_order",
          "_insert",
          "_set",
          "_changes",
          "_nearest",
          "_vector",
          "_search",
          "_index",
          "_by_key",
          "_count");

  private static final GraphQLEnumType DIRECTION = enumeration("Direction", List.of("ASC", "DESC"));
  private static final GraphQLEnumType METRIC =
      enumeration("Metric", List.of("COSINE", "EUCLIDEAN", "DOT", "MANHATTAN"));

  private final GraphQLObjectType.Builder query = GraphQLObjectType.newObject().name("Query");
  private final GraphQLObjectType.Builder mutation = GraphQLObjectType.newObject().name("Mutation");
  private final GraphQLSchema.Builder schema = GraphQLSchema.newSchema();

  /** Rows arrive with all that is selected of them, under the keys of the response. */
  private final GraphQLCodeRegistry.Builder code =
      GraphQLCodeRegistry.newCodeRegistry()
          .defaultDataFetcher(_ ->
              field ->
                  Objects.requireNonNull(field.<Map<String, ?>>getSource())
                      .get(field.getField().getResultKey()));

  private boolean mutable;

  private SchemaBuilder() {}

  static GraphQLSchema build(List<Table> tables) {
    SchemaBuilder builder = new SchemaBuilder();
    builder.addFilters();
    // A schema needs at least one field.
    builder.addRoot(
        "Query",
        field("_role", nonNull(Scalars.GraphQLString)),
        (execution, _) -> execution.role());
    for (Table table : tables) {
      if (table.may(Privilege.SELECT)) {
        builder.addRowTypes(table);
        builder.addQueries(table);
      }
      builder.addMutations(table);
    }
    if (builder.mutable) {
      builder.schema.mutation(builder.mutation);
    }
    return builder.schema.query(builder.query).codeRegistry(builder.code.build()).build();
  }

  private void addRoot(
      String type,
      GraphQLFieldDefinition.Builder field,
      BiFunction<Execution, Selection, @Nullable Object> resolver) {
    GraphQLFieldDefinition built = field.build();
    mutable |= type.equals("Mutation");
    (type.equals("Mutation") ? mutation : query).field(built);
    DataFetcher<?> fetcher =
        given -> {
          Execution execution =
              Objects.requireNonNull(given.getGraphQlContext().get(Execution.class));
          return execution.run(
              type.equals("Mutation"), () -> resolver.apply(execution, Selection.of(given)));
        };
    code.dataFetcher(FieldCoordinates.coordinates(type, built.getName()), fetcher);
  }

  private void addFilters() {
    schema.additionalType(input("AnyFilter", Map.of("isNull", Scalars.GraphQLBoolean)));
    for (GraphQLScalarType scalar : ColumnTypes.ORDERED) {
      Map<String, GraphQLType> tests = new LinkedHashMap<>();
      List.of("eq", "ne", "lt", "lte", "gt", "gte").forEach(name -> tests.put(name, scalar));
      tests.put("in", list(scalar));
      tests.put("isNull", Scalars.GraphQLBoolean);
      if (scalar.equals(Scalars.GraphQLString)) {
        List.of("like", "ilike").forEach(name -> tests.put(name, scalar));
      }
      schema.additionalType(input(scalar.getName() + "Filter", tests));
    }
  }

  private void addRowTypes(Table table) {
    GraphQLObjectType.Builder row = GraphQLObjectType.newObject().name(table.name());
    Map<String, GraphQLType> filter = new LinkedHashMap<>();
    Map<String, GraphQLType> order = new LinkedHashMap<>();
    for (Column column : table.columns().values()) {
      GraphQLType type = ColumnTypes.of(column.type());
      row.field(field(column.name(), column.nullable() ? type : nonNull(type)));
      boolean ordered = ColumnTypes.isOrdered(column.type());
      filter.put(
          column.name(),
          GraphQLTypeReference.typeRef(
              (ordered ? ((GraphQLScalarType) type).getName() : "Any") + "Filter"));
      if (ordered) {
        order.put(column.name(), DIRECTION);
      }
    }
    table
        .relations()
        .forEach((name, relation) -> {
          row.field(
              relation.many()
                  ? rows(name, relation.target())
                  : field(name, type(relation.target(), "")));
          filter.put(name, type(relation.target(), "_filter"));
        });
    if (!table.key().isEmpty()) {
      row.field(field("_cursor", Scalars.GraphQLString));
    }
    if (!vectors(table).isEmpty()) {
      row.field(field("_distance", FloatScalar.TYPE));
    }
    if (!table.textIndexes().isEmpty()) {
      row.field(field("_score", FloatScalar.TYPE));
    }
    filter.put("_and", list(type(table, "_filter")));
    filter.put("_or", list(type(table, "_filter")));
    filter.put("_not", type(table, "_filter"));
    schema.additionalType(row.build()).additionalType(input(table.name() + "_filter", filter));
    if (!order.isEmpty()) {
      schema.additionalType(input(table.name() + "_order", order));
    }
  }

  static List<String> vectors(Table table) {
    return table.columns().values().stream()
        .filter(column -> column.type().kind() == TypeKind.VECTOR)
        .map(Column::name)
        .toList();
  }

  private static GraphQLFieldDefinition.Builder rows(String name, Table table) {
    GraphQLFieldDefinition.Builder field =
        field(name, nonNull(list(type(table, ""))))
            .argument(argument("where", type(table, "_filter")))
            .argument(argument("first", Scalars.GraphQLInt));
    if (table.columns().values().stream()
        .anyMatch(column -> ColumnTypes.isOrdered(column.type()))) {
      field.argument(argument("orderBy", list(type(table, "_order"))));
    }
    return table.key().isEmpty() ? field : field.argument(argument("after", Scalars.GraphQLString));
  }

  private void addQueries(Table table) {
    GraphQLFieldDefinition.Builder rows = rows(table.name(), table);
    if (!vectors(table).isEmpty()) {
      rows.argument(
          argument(
              "nearest",
              input(
                  table.name() + "_nearest",
                  new TreeMap<>(
                      Map.of(
                          "vector",
                          nonNull(ColumnTypes.VECTOR),
                          "column",
                          enumeration(table.name() + "_vector", vectors(table)),
                          "metric",
                          METRIC,
                          "exact",
                          Scalars.GraphQLBoolean)))));
    }
    if (!table.textIndexes().isEmpty()) {
      rows.argument(
          argument(
              "search",
              input(
                  table.name() + "_search",
                  new TreeMap<>(
                      Map.of(
                          "query",
                          nonNull(Scalars.GraphQLString),
                          "index",
                          enumeration(table.name() + "_index", table.textIndexes().keySet()))))));
    }
    addRoot("Query", rows, (execution, field) -> execution.select(table, field));
    addRoot(
        "Query",
        field(table.name() + "_count", nonNull(Scalars.GraphQLInt))
            .argument(argument("where", type(table, "_filter"))),
        (execution, field) -> execution.count(table, field));
    if (!table.key().isEmpty()) {
      GraphQLFieldDefinition.Builder byKey = field(table.name() + "_by_key", type(table, ""));
      table
          .key()
          .forEach(column ->
              byKey.argument(argument(column.name(), nonNull(ColumnTypes.of(column.type())))));
      addRoot("Query", byKey, (execution, field) -> execution.selectByKey(table, field));
    }
  }

  private void addMutations(Table table) {
    boolean reads = table.may(Privilege.SELECT);
    GraphQLObjectType.Builder result =
        GraphQLObjectType.newObject()
            .name(table.name() + "_changes")
            .field(field("count", nonNull(Scalars.GraphQLInt)));
    if (reads) {
      result.field(field("rows", nonNull(list(type(table, "")))));
    }
    GraphQLType changes = nonNull(result.build());
    Map<String, GraphQLType> inserted = new LinkedHashMap<>();
    Map<String, GraphQLType> updated = new LinkedHashMap<>();
    table.columns().values().stream()
        .filter(Column::writable)
        .forEach(column -> {
          GraphQLType type = ColumnTypes.of(column.type());
          inserted.put(column.name(), column.required() ? nonNull(type) : type);
          updated.put(column.name(), type);
        });
    if (table.may(Privilege.INSERT) && !inserted.isEmpty()) {
      addRoot(
          "Mutation",
          field("insert_" + table.name(), changes)
              .argument(argument("rows", nonNull(list(input(table.name() + "_insert", inserted))))),
          (execution, field) -> execution.change(table, Mutations.insert(table, field), field));
    }
    if (reads && table.may(Privilege.UPDATE) && !updated.isEmpty()) {
      addRoot(
          "Mutation",
          field("update_" + table.name(), changes)
              .argument(argument("where", nonNull(type(table, "_filter"))))
              .argument(argument("set", nonNull(input(table.name() + "_set", updated)))),
          (execution, field) -> execution.change(table, Mutations.update(table, field), field));
    }
    if (reads && table.may(Privilege.DELETE)) {
      addRoot(
          "Mutation",
          field("delete_" + table.name(), changes)
              .argument(argument("where", nonNull(type(table, "_filter")))),
          (execution, field) -> execution.change(table, Mutations.delete(table, field), field));
    }
  }

  private static GraphQLType type(Table table, String suffix) {
    return GraphQLTypeReference.typeRef(table.name() + suffix);
  }

  private static GraphQLType nonNull(GraphQLType type) {
    return GraphQLNonNull.nonNull(type);
  }

  private static GraphQLType list(GraphQLType element) {
    return GraphQLList.list(nonNull(element));
  }

  private static GraphQLFieldDefinition.Builder field(String name, GraphQLType type) {
    return GraphQLFieldDefinition.newFieldDefinition().name(name).type((GraphQLOutputType) type);
  }

  private static GraphQLArgument argument(String name, GraphQLType type) {
    return GraphQLArgument.newArgument().name(name).type((GraphQLInputType) type).build();
  }

  private static GraphQLInputObjectType input(
      String name, Map<String, ? extends GraphQLType> fields) {
    GraphQLInputObjectType.Builder input = GraphQLInputObjectType.newInputObject().name(name);
    fields.forEach((field, type) ->
        input.field(
            GraphQLInputObjectField.newInputObjectField()
                .name(field)
                .type((GraphQLInputType) type)));
    return input.build();
  }

  private static GraphQLEnumType enumeration(String name, Collection<String> values) {
    GraphQLEnumType.Builder enumeration = GraphQLEnumType.newEnum().name(name);
    values.forEach(enumeration::value);
    return enumeration.build();
  }
}
