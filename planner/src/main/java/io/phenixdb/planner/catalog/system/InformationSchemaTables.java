package io.phenixdb.planner.catalog.system;

import java.util.List;

/**
 * The tables of information_schema, named as in ISO/IEC 9075-11 and, for property graphs, ISO/IEC
 * 9075-16; columns that say nothing about this database are left out.
 */
final class InformationSchemaTables {
  private static final String TABLES =
      """
      schemata open: catalog_name text, schema_name text, schema_owner text,
        default_character_set_name text
      tables open: table_catalog text, table_schema text, table_name text, table_type text,
        is_insertable_into text, table_comment text
      columns open: table_catalog text, table_schema text, table_name text, column_name text,
        ordinal_position int4, column_default text, is_nullable text, data_type text,
        character_maximum_length int4, numeric_precision int4, numeric_precision_radix int4,
        numeric_scale int4, datetime_precision int4, vector_dimension int4, is_identity text,
        identity_generation text, is_generated text, generation_expression text,
        is_updatable text, column_comment text, domain_schema text, domain_name text,
        udt_schema text, udt_name text, domain_catalog text, udt_catalog text,
        character_octet_length int4, identity_start text, identity_increment text,
        identity_maximum text, identity_minimum text, identity_cycle text,
        is_self_referencing text, collation_schema text, collation_name text
      domains open: domain_catalog text, domain_schema text, domain_name text, data_type text,
        character_maximum_length int4, numeric_precision int4, numeric_scale int4,
        domain_default text
      domain_constraints open: constraint_catalog text, constraint_schema text,
        constraint_name text, domain_catalog text, domain_schema text, domain_name text,
        is_deferrable text, initially_deferred text
      views open: table_catalog text, table_schema text, table_name text, view_definition text,
        check_option text, is_updatable text
      table_constraints open: constraint_catalog text, constraint_schema text,
        constraint_name text, table_catalog text, table_schema text, table_name text,
        constraint_type text, is_deferrable text, initially_deferred text, enforced text
      key_column_usage open: constraint_catalog text, constraint_schema text,
        constraint_name text, table_catalog text, table_schema text, table_name text,
        column_name text, ordinal_position int4, position_in_unique_constraint int4
      constraint_column_usage open: table_catalog text, table_schema text, table_name text,
        column_name text, constraint_catalog text, constraint_schema text, constraint_name text
      constraint_table_usage open: table_catalog text, table_schema text, table_name text,
        constraint_catalog text, constraint_schema text, constraint_name text
      referential_constraints open: constraint_catalog text, constraint_schema text,
        constraint_name text, unique_constraint_catalog text, unique_constraint_schema text,
        unique_constraint_name text, match_option text, update_rule text, delete_rule text
      check_constraints open: constraint_catalog text, constraint_schema text,
        constraint_name text, check_clause text
      sequences open: sequence_catalog text, sequence_schema text, sequence_name text,
        data_type text, start_value int8, minimum_value int8, maximum_value int8, increment int8,
        cycle_option text, owner_table text
      table_privileges open: grantor text, grantee text, table_catalog text, table_schema text,
        table_name text, privilege_type text, is_grantable text, with_hierarchy text
      role_table_grants open: grantor text, grantee text, table_catalog text, table_schema text,
        table_name text, privilege_type text, is_grantable text, with_hierarchy text
      foreign_servers open: foreign_server_catalog text, foreign_server_name text,
        foreign_data_wrapper_catalog text, foreign_data_wrapper_name text,
        foreign_server_type text, foreign_server_version text, authorization_identifier text
      foreign_server_options open: foreign_server_catalog text, foreign_server_name text,
        option_name text, option_value text
      user_mappings open: authorization_identifier text, foreign_server_catalog text,
        foreign_server_name text
      foreign_tables open: foreign_table_catalog text, foreign_table_schema text,
        foreign_table_name text, foreign_server_catalog text, foreign_server_name text
      foreign_table_options open: foreign_table_catalog text, foreign_table_schema text,
        foreign_table_name text, option_name text, option_value text
      enabled_roles open: role_name text
      applicable_roles open: grantee text, role_name text, is_grantable text
      routines open: specific_catalog text, specific_schema text, specific_name text,
        routine_catalog text, routine_schema text, routine_name text, routine_type text,
        data_type text, routine_body text, routine_definition text, external_language text,
        is_null_call text
      triggers open: trigger_catalog text, trigger_schema text, trigger_name text,
        event_manipulation text, event_object_catalog text, event_object_schema text,
        event_object_table text, action_order int4, action_condition text, action_statement text,
        action_orientation text, action_timing text
      property_graphs open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, definition text
      pg_element_tables open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, element_table_alias text, element_table_kind text,
        table_catalog text, table_schema text, table_name text, key_columns text,
        source_element_table text, source_columns text, destination_element_table text,
        destination_columns text
      pg_labels open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, label_name text, element_table_alias text
      pg_properties open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, property_name text, label_name text, element_table_alias text,
        data_type text, property_expression text
      """;

  private InformationSchemaTables() {}

  static List<SystemTable> tables() {
    return TableDeclarations.read(SystemTableDefinitions.INFORMATION_SCHEMA, TABLES);
  }
}
