package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.SystemTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How the value in a column of pg_catalog leads to the members that can have a row with it. */
enum KeyColumn {
  /** The OID of the member or of one of its parts. */
  OID(
      """
      pg_class.oid pg_attribute.attrelid pg_attrdef.adrelid pg_index.indrelid pg_index.indexrelid
      pg_constraint.oid pg_policy.oid pg_policy.polrelid pg_trigger.oid pg_rewrite.ev_class
      pg_sequence.seqrelid pg_inherits.inhrelid pg_foreign_table.ftrelid pg_partitioned_table.partrelid pg_description.objoid
      pg_type.oid pg_proc.oid pg_namespace.oid pg_stat_user_tables.relid pg_stat_all_tables.relid
      pg_statio_user_tables.relid pg_statio_all_tables.relid pg_stat_user_indexes.relid
      pg_stat_user_indexes.indexrelid
      """),
  /** The same, or 0 in the rows of any member. */
  OPTIONAL_OID(
      """
      pg_class.reltype pg_constraint.conrelid pg_constraint.contypid pg_type.typrelid
      pg_type.typelem pg_type.typarray
      """),
  /** The OID of the table or of one that its foreign keys refer to, of an index of these, or 0. */
  REFERENCED("pg_constraint.confrelid pg_constraint.conindid"),
  /** The OID of a table that the member inherits or is a partition of, or of an index of that. */
  PARENT("pg_inherits.inhparent"),
  /** The OID of the member or of one of its partitions. */
  TRIGGERED("pg_trigger.tgrelid"),
  /** The OID of either end of a dependency. */
  DEPENDENCY("pg_depend.objid pg_depend.refobjid"),
  /** The name of the member or of one of its parts. */
  NAME(
      """
      pg_class.relname pg_type.typname pg_proc.proname pg_tables.tablename
      pg_views.viewname pg_matviews.matviewname pg_indexes.tablename pg_indexes.indexname
      pg_sequences.sequencename pg_policies.tablename pg_stat_user_tables.relname
      pg_stat_all_tables.relname pg_statio_user_tables.relname pg_statio_all_tables.relname
      pg_stat_user_indexes.relname pg_stats.tablename
      """),
  /** The name of a constraint, which partitions share with their table. */
  CONSTRAINT_NAME("pg_constraint.conname"),

  /** The OID or the name of the member's schema. */
  SCHEMA(
      """
      pg_class.relnamespace pg_type.typnamespace pg_constraint.connamespace pg_proc.pronamespace
      pg_tables.schemaname pg_views.schemaname pg_matviews.schemaname pg_indexes.schemaname
      pg_sequences.schemaname pg_policies.schemaname pg_stats.schemaname
      """),
  /** The name of the schema that the row describes. */
  SCHEMA_NAME("pg_namespace.nspname"),
  /** The kind of a type. Every relation has a composite type. */
  TYPE_KIND("pg_type.typtype");

  private static final Map<String, KeyColumn> BY_NAME = new HashMap<>();

  static {
    for (KeyColumn kind : values()) {
      List.of(kind.columns.split("\\s+")).forEach(column -> BY_NAME.put(column, kind));
    }
  }

  private final String columns;

  KeyColumn(String columns) {
    this.columns = columns;
  }

  /** The kind of a column; null if it is no key. */
  static @Nullable KeyColumn of(SystemTable table, int column) {
    return BY_NAME.get(table.name() + "." + table.columns().get(column).name());
  }
}
