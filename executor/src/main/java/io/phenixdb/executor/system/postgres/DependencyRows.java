package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.postgres.ObjectNaming;
import io.phenixdb.planner.postgres.PostgresText;
import io.phenixdb.planner.system.ObjectIds;
import io.phenixdb.planner.system.PostgresType;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Rows about what needs what, from which dumps find their order: sequences, tables, views. */
final class DependencyRows {
  /** The kinds of dependencies: on a part of it, on something that it belongs to, on another. */
  private static final char INTERNAL = 'i';

  private static final char AUTOMATIC = 'a';
  private static final char NORMAL = 'n';

  private final CatalogObjects objects;
  private final SchemaNames schemas;

  DependencyRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
  }

  /** What makes views what they are: PostgreSQL has a rule for each. */
  void rules(CatalogRows rows) {
    new DumpRules(objects, schemas).rules(rows);
    for (Relation view : objects.relations()) {
      if (isView(view)) {
        rows.add(
            "oid",
            ObjectIds.ruleOf(view.oid()),
            "rulename",
            "_RETURN",
            "ev_class",
            view.oid(),
            "ev_type",
            '1',
            "ev_enabled",
            'O',
            "is_instead",
            true,
            "ev_action",
            view.sql());
      }
    }
  }

  private boolean isView(Relation relation) {
    return relation.sql() != null
        && relation.kind() != Relation.GRAPH
        && !new DumpRules(objects, schemas).showsAsTable(relation);
  }

  void dependencies(CatalogRows rows) {
    new DumpRules(objects, schemas).dependencies(rows);
    rowTypes(rows);
    for (PostgresType type : PostgresType.values()) {
      if (TypeRows.isOfExtension(type)) {
        ofPgvector(rows, type.oid());
        ofPgvector(rows, type.arrayOid());
      }
    }
    for (Relation relation : objects.relations()) {
      if (isView(relation)) {
        view(rows, relation);
      }
      TableDefinition table = relation.table();
      if (table != null) {
        table.columns().forEach(column -> ownSequence(rows, relation, column));
        relation.columns().forEach(column -> defaultValue(rows, relation, column));
      }
    }
  }

  /** The sequence that a column takes its values from, and that goes with it. */
  private static void ownSequence(CatalogRows rows, Relation table, ColumnDefinition column) {
    if (column.identity().isDeclared()) {
      rows.add(
          "classid", RelationRows.tableOid("pg_class"),
          "objid", ObjectIds.of(column.sequenceId()),
          "refclassid", RelationRows.tableOid("pg_class"),
          "refobjid", table.oid(),
          "refobjsubid", table.numberOf(column.name()),
          "deptype", INTERNAL);
    }
  }

  /** The relations that a view reads, through its rule. */
  private void view(CatalogRows rows, Relation view) {
    long rule = ObjectIds.ruleOf(view.oid());
    dependency(rows, "pg_rewrite", rule, view.oid(), INTERNAL);
    for (QualifiedName name : PostgresText.relations(Objects.requireNonNull(view.sql()))) {
      Relation read = objects.relation(name);
      if (read != null && read.secured() != null) {
        dependency(rows, "pg_rewrite", rule, read.oid(), NORMAL);
      }
    }
  }

  /** The sequences that a default mentions. */
  private void defaultValue(CatalogRows rows, Relation table, Attribute column) {
    String expression = column.expression();
    if (expression != null) {
      Mentioned mentioned = new Mentioned(new SessionNaming(objects, schemas));
      PostgresText.expression(expression, mentioned);
      for (Relation sequence : mentioned.found) {
        long oid = RelationRows.defaultOid(table, column);
        dependency(rows, "pg_attrdef", oid, sequence.oid(), NORMAL);
        SequenceDefinition owned = objects.catalog().sequence(sequence.name());
        if (owned != null && ObjectIds.of(owned.ownerTableId()) == table.oid()) {
          rows.add(
              "classid",
              RelationRows.tableOid("pg_class"),
              "objid",
              sequence.oid(),
              "refclassid",
              RelationRows.tableOid("pg_class"),
              "refobjid",
              table.oid(),
              "refobjsubid",
              column.number(),
              "deptype",
              AUTOMATIC);
        }
      }
    }
  }

  private static void dependency(
      CatalogRows rows, String table, long oid, long relation, char kind) {
    rows.add(
        "classid", RelationRows.tableOid(table),
        "objid", oid,
        "refclassid", RelationRows.tableOid("pg_class"),
        "refobjid", relation,
        "deptype", kind);
  }

  /** Takes down the relations that a text names in quotes. */
  private static final class Mentioned implements ObjectNaming {
    private final SessionNaming naming;
    private final Set<Relation> found = new LinkedHashSet<>();

    Mentioned(SessionNaming naming) {
      this.naming = naming;
    }

    @Override
    public List<String> parts(QualifiedName name) {
      return naming.parts(name);
    }

    @Override
    public List<String> functionParts(QualifiedName name) {
      return naming.functionParts(name);
    }

    @Override
    public String quoted(String name) {
      return naming.quoted(name);
    }

    @Override
    public String relation(String text) {
      Relation relation = naming.find(text);
      if (relation != null) {
        found.add(relation);
      }
      return text;
    }
  }

  /** Dumps leave out the types of an extension. */
  private static void ofPgvector(CatalogRows rows, long type) {
    rows.add(
        "classid",
        RelationRows.tableOid("pg_type"),
        "objid",
        type,
        "refclassid",
        RelationRows.tableOid("pg_extension"),
        "refobjid",
        PostgresCatalog.PGVECTOR_OID,
        "deptype",
        'e');
  }

  /** The tables whose rows functions take or return. */
  private void rowTypes(CatalogRows rows) {
    objects
        .functions()
        .forEach((oid, function) ->
            Stream.concat(
                    Stream.ofNullable(function.result()),
                    function.parameters().stream().map(FunctionDefinition.Parameter::type))
                .map(type -> ObjectNames.find(ObjectNames.parts(type), schemas, objects::relation))
                .filter(relation -> relation != null && relation.table() != null)
                .map(Relation::oid)
                .distinct()
                .forEach(table -> dependency(rows, "pg_proc", oid, table, NORMAL)));
  }
}
