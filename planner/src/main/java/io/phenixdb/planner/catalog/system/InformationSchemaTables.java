package io.phenixdb.planner.catalog.system;

import java.util.List;

/**
 * The tables of information_schema, named as in ISO/IEC 9075-11 and, for property graphs, ISO/IEC
 * 9075-16; columns that say nothing about this database are NULL or left out.
 */
final class InformationSchemaTables {
  private static final String TABLES =
      """
      schemata open: catalog_name text, schema_name text, schema_owner text,
        default_character_set_name text, default_character_set_catalog text,
        default_character_set_schema text, sql_path text
      tables open: table_catalog text, table_schema text, table_name text, table_type text,
        is_insertable_into text, table_comment text, self_referencing_column_name text,
        reference_generation text, user_defined_type_catalog text, user_defined_type_schema text,
        user_defined_type_name text, is_typed text, commit_action text
      columns open: table_catalog text, table_schema text, table_name text, column_name text,
        ordinal_position int4, column_default text, is_nullable text, data_type text,
        character_maximum_length int4, numeric_precision int4, numeric_precision_radix int4,
        numeric_scale int4, datetime_precision int4, vector_dimension int4, is_identity text,
        identity_generation text, is_generated text, generation_expression text, is_updatable text,
        column_comment text, domain_schema text, domain_name text, udt_schema text, udt_name text,
        domain_catalog text, udt_catalog text, character_octet_length int4, identity_start text,
        identity_increment text, identity_maximum text, identity_minimum text, identity_cycle text,
        is_self_referencing text, collation_schema text, collation_name text, interval_type text,
        interval_precision int4, character_set_catalog text, character_set_schema text,
        character_set_name text, collation_catalog text, scope_catalog text, scope_schema text,
        scope_name text, maximum_cardinality int4, dtd_identifier text
      domains open: domain_catalog text, domain_schema text, domain_name text, data_type text,
        character_maximum_length int4, numeric_precision int4, numeric_scale int4,
        domain_default text, character_octet_length int4, character_set_catalog text,
        character_set_schema text, character_set_name text, collation_catalog text,
        collation_schema text, collation_name text, numeric_precision_radix int4,
        datetime_precision int4, interval_type text, interval_precision int4, udt_catalog text,
        udt_schema text, udt_name text, scope_catalog text, scope_schema text, scope_name text,
        maximum_cardinality int4, dtd_identifier text
      domain_constraints open: constraint_catalog text, constraint_schema text,
        constraint_name text, domain_catalog text, domain_schema text, domain_name text,
        is_deferrable text, initially_deferred text
      views open: table_catalog text, table_schema text, table_name text, view_definition text,
        check_option text, is_updatable text, is_insertable_into text, is_trigger_updatable text,
        is_trigger_deletable text, is_trigger_insertable_into text
      table_constraints open: constraint_catalog text, constraint_schema text, constraint_name text,
        table_catalog text, table_schema text, table_name text, constraint_type text,
        is_deferrable text, initially_deferred text, enforced text, nulls_distinct text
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
        cycle_option text, owner_table text, numeric_precision int4, numeric_precision_radix int4,
        numeric_scale int4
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
        is_null_call text, module_catalog text, module_schema text, module_name text,
        udt_catalog text, udt_schema text, udt_name text, character_maximum_length int4,
        character_octet_length int4, character_set_catalog text, character_set_schema text,
        character_set_name text, collation_catalog text, collation_schema text, collation_name text,
        numeric_precision int4, numeric_precision_radix int4, numeric_scale int4,
        datetime_precision int4, interval_type text, interval_precision int4, type_udt_catalog text,
        type_udt_schema text, type_udt_name text, scope_catalog text, scope_schema text,
        scope_name text, maximum_cardinality int4, dtd_identifier text, external_name text,
        parameter_style text, is_deterministic text, sql_data_access text, sql_path text,
        schema_level_routine text, max_dynamic_result_sets int4, is_user_defined_cast text,
        is_implicitly_invocable text, security_type text, as_locator text, created timestamptz,
        last_altered timestamptz, new_savepoint_level text, is_udt_dependent text,
        to_sql_specific_catalog text, to_sql_specific_schema text, to_sql_specific_name text,
        result_cast_from_data_type text, result_cast_as_locator text,
        result_cast_char_max_length int4, result_cast_char_octet_length int4,
        result_cast_char_set_catalog text, result_cast_char_set_schema text,
        result_cast_char_set_name text, result_cast_collation_catalog text,
        result_cast_collation_schema text, result_cast_collation_name text,
        result_cast_numeric_precision int4, result_cast_numeric_precision_radix int4,
        result_cast_numeric_scale int4, result_cast_datetime_precision int4,
        result_cast_interval_type text, result_cast_interval_precision int4,
        result_cast_type_udt_catalog text, result_cast_type_udt_schema text,
        result_cast_type_udt_name text, result_cast_scope_catalog text,
        result_cast_scope_schema text, result_cast_scope_name text,
        result_cast_maximum_cardinality int4, result_cast_dtd_identifier text
      triggers open: trigger_catalog text, trigger_schema text, trigger_name text,
        event_manipulation text, event_object_catalog text, event_object_schema text,
        event_object_table text, action_order int4, action_condition text, action_statement text,
        action_orientation text, action_timing text, action_reference_old_table text,
        action_reference_new_table text, action_reference_old_row text,
        action_reference_new_row text, created timestamptz
      parameters open: specific_catalog text, specific_schema text, specific_name text,
        ordinal_position int4, parameter_mode text, is_result text, as_locator text,
        parameter_name text, data_type text, character_maximum_length int4,
        character_octet_length int4, character_set_catalog text, character_set_schema text,
        character_set_name text, collation_catalog text, collation_schema text, collation_name text,
        numeric_precision int4, numeric_precision_radix int4, numeric_scale int4,
        datetime_precision int4, interval_type text, interval_precision int4, udt_catalog text,
        udt_schema text, udt_name text, scope_catalog text, scope_schema text, scope_name text,
        maximum_cardinality int4, dtd_identifier text, parameter_default text
      triggered_update_columns open: trigger_catalog text, trigger_schema text, trigger_name text,
        event_object_catalog text, event_object_schema text, event_object_table text,
        event_object_column text
      attributes open: udt_catalog text, udt_schema text, udt_name text, attribute_name text,
        ordinal_position int4, attribute_default text, is_nullable text, data_type text,
        character_maximum_length int4, character_octet_length int4, character_set_catalog text,
        character_set_schema text, character_set_name text, collation_catalog text,
        collation_schema text, collation_name text, numeric_precision int4,
        numeric_precision_radix int4, numeric_scale int4, datetime_precision int4,
        interval_type text, interval_precision int4, attribute_udt_catalog text,
        attribute_udt_schema text, attribute_udt_name text, scope_catalog text, scope_schema text,
        scope_name text, maximum_cardinality int4, dtd_identifier text,
        is_derived_reference_attribute text
      element_types open: object_catalog text, object_schema text, object_name text,
        object_type text, collection_type_identifier text, data_type text,
        character_maximum_length int4, character_octet_length int4, character_set_catalog text,
        character_set_schema text, character_set_name text, collation_catalog text,
        collation_schema text, collation_name text, numeric_precision int4,
        numeric_precision_radix int4, numeric_scale int4, datetime_precision int4,
        interval_type text, interval_precision int4, domain_default text, udt_catalog text,
        udt_schema text, udt_name text, scope_catalog text, scope_schema text, scope_name text,
        maximum_cardinality int4, dtd_identifier text
      user_defined_types open: user_defined_type_catalog text, user_defined_type_schema text,
        user_defined_type_name text, user_defined_type_category text, is_instantiable text,
        is_final text, ordering_form text, ordering_category text, ordering_routine_catalog text,
        ordering_routine_schema text, ordering_routine_name text, reference_type text,
        data_type text, character_maximum_length int4, character_octet_length int4,
        character_set_catalog text, character_set_schema text, character_set_name text,
        collation_catalog text, collation_schema text, collation_name text, numeric_precision int4,
        numeric_precision_radix int4, numeric_scale int4, datetime_precision int4,
        interval_type text, interval_precision int4, source_dtd_identifier text,
        ref_dtd_identifier text
      collations open: collation_catalog text, collation_schema text, collation_name text,
        pad_attribute text
      character_sets open: character_set_catalog text, character_set_schema text,
        character_set_name text, character_repertoire text, form_of_use text,
        default_collate_catalog text, default_collate_schema text, default_collate_name text
      column_domain_usage open: domain_catalog text, domain_schema text, domain_name text,
        table_catalog text, table_schema text, table_name text, column_name text
      column_column_usage open: table_catalog text, table_schema text, table_name text,
        column_name text, dependent_column text
      view_table_usage open: view_catalog text, view_schema text, view_name text,
        table_catalog text, table_schema text, table_name text
      view_column_usage open: view_catalog text, view_schema text, view_name text,
        table_catalog text, table_schema text, table_name text, column_name text
      view_routine_usage open: table_catalog text, table_schema text, table_name text,
        specific_catalog text, specific_schema text, specific_name text
      column_privileges open: grantor text, grantee text, table_catalog text, table_schema text,
        table_name text, column_name text, privilege_type text, is_grantable text
      role_column_grants open: grantor text, grantee text, table_catalog text, table_schema text,
        table_name text, column_name text, privilege_type text, is_grantable text
      routine_privileges open: grantor text, grantee text, specific_catalog text,
        specific_schema text, specific_name text, routine_catalog text, routine_schema text,
        routine_name text, privilege_type text, is_grantable text
      role_routine_grants open: grantor text, grantee text, specific_catalog text,
        specific_schema text, specific_name text, routine_catalog text, routine_schema text,
        routine_name text, privilege_type text, is_grantable text
      usage_privileges open: grantor text, grantee text, object_catalog text, object_schema text,
        object_name text, object_type text, privilege_type text, is_grantable text
      role_usage_grants open: grantor text, grantee text, object_catalog text, object_schema text,
        object_name text, object_type text, privilege_type text, is_grantable text
      column_udt_usage open: udt_catalog text, udt_schema text, udt_name text, table_catalog text,
        table_schema text, table_name text, column_name text
      column_options open: table_catalog text, table_schema text, table_name text, column_name text,
        option_name text, option_value text
      foreign_data_wrappers open: foreign_data_wrapper_catalog text, foreign_data_wrapper_name text,
        authorization_identifier text, library_name text, foreign_data_wrapper_language text
      information_schema_catalog_name open: catalog_name text
      property_graphs open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, definition text
      pg_element_tables open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, element_table_alias text, element_table_kind text,
        table_catalog text, table_schema text, table_name text, key_columns text,
        source_element_table text, source_columns text, destination_element_table text,
        destination_columns text, element_table_definition text
      pg_element_table_key_columns open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, element_table_alias text, column_name text, ordinal_position int4
      pg_edge_table_components open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, edge_table_alias text, vertex_table_alias text, edge_end text,
        edge_table_column_name text, vertex_table_column_name text, ordinal_position int4
      pg_element_table_labels open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, element_table_alias text, label_name text
      pg_element_table_properties open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, element_table_alias text, property_name text,
        property_expression text
      pg_label_properties open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, label_name text, property_name text
      pg_property_data_types open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, property_name text, data_type text,
        character_maximum_length int4, character_octet_length int4, character_set_catalog text,
        character_set_schema text, character_set_name text, collation_catalog text,
        collation_schema text, collation_name text, numeric_precision int4,
        numeric_precision_radix int4, numeric_scale int4, datetime_precision int4, interval_type text,
        interval_precision int4, user_defined_type_catalog text, user_defined_type_schema text,
        user_defined_type_name text, scope_catalog text, scope_schema text, scope_name text,
        maximum_cardinality int4, dtd_identifier text
      pg_property_graph_privileges open: grantor text, grantee text, property_graph_catalog text,
        property_graph_schema text, property_graph_name text, privilege_type text, is_grantable text
      pg_labels open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, label_name text, element_table_alias text
      pg_properties open: property_graph_catalog text, property_graph_schema text,
        property_graph_name text, property_name text, label_name text, element_table_alias text,
        data_type text, property_expression text
      administrable_role_authorizations open: grantee text, role_name text, is_grantable text
      check_constraint_routine_usage open: constraint_catalog text, constraint_schema text,
        constraint_name text, specific_catalog text, specific_schema text, specific_name text
      collation_character_set_applicability open: collation_catalog text, collation_schema text,
        collation_name text, character_set_catalog text, character_set_schema text,
        character_set_name text
      data_type_privileges open: object_catalog text, object_schema text, object_name text,
        object_type text, dtd_identifier text
      domain_udt_usage open: udt_catalog text, udt_schema text, udt_name text, domain_catalog text,
        domain_schema text, domain_name text
      foreign_data_wrapper_options open: foreign_data_wrapper_catalog text,
        foreign_data_wrapper_name text, option_name text, option_value text
      role_udt_grants open: grantor text, grantee text, udt_catalog text, udt_schema text,
        udt_name text, privilege_type text, is_grantable text
      routine_column_usage open: specific_catalog text, specific_schema text, specific_name text,
        routine_catalog text, routine_schema text, routine_name text, table_catalog text,
        table_schema text, table_name text, column_name text
      routine_routine_usage open: specific_catalog text, specific_schema text, specific_name text,
        routine_catalog text, routine_schema text, routine_name text
      routine_sequence_usage open: specific_catalog text, specific_schema text, specific_name text,
        routine_catalog text, routine_schema text, routine_name text, sequence_catalog text,
        sequence_schema text, sequence_name text
      routine_table_usage open: specific_catalog text, specific_schema text, specific_name text,
        routine_catalog text, routine_schema text, routine_name text, table_catalog text,
        table_schema text, table_name text
      udt_privileges open: grantor text, grantee text, udt_catalog text, udt_schema text,
        udt_name text, privilege_type text, is_grantable text
      user_mapping_options open: authorization_identifier text, foreign_server_catalog text,
        foreign_server_name text, option_name text, option_value text
      """;

  private InformationSchemaTables() {}

  static List<SystemTable> tables() {
    return TableDeclarations.read(SystemTableDefinitions.INFORMATION_SCHEMA, TABLES);
  }
}
