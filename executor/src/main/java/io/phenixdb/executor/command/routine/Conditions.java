package io.phenixdb.executor.command.routine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/** The names that PL/pgSQL has for SQLSTATEs. Stateless. */
final class Conditions {
  /** The classes of errors, and the names that are not those of a {@link SqlState}. */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("successful_completion", "00000"),
          Map.entry("warning", "01000"),
          Map.entry("no_data", "02000"),
          Map.entry("connection_exception", "08000"),
          Map.entry("triggered_action_exception", "09000"),
          Map.entry("invalid_parameter_value", "22023"),
          Map.entry("invalid_argument_for_power_function", "2201F"),
          Map.entry("sequence_generator_limit_exceeded", "2200H"),
          Map.entry("array_subscript_error", "2202E"),
          Map.entry("substring_error", "22011"),
          Map.entry("error_in_assignment", "22005"),
          Map.entry("invalid_escape_sequence", "22025"),
          Map.entry("invalid_character_value_for_cast", "22018"),
          Map.entry("string_data_length_mismatch", "22026"),
          Map.entry("invalid_json_text", "22032"),
          Map.entry("restrict_violation", "23001"),
          Map.entry("active_sql_transaction", "25001"),
          Map.entry("read_only_sql_transaction", "25006"),
          Map.entry("no_active_sql_transaction", "25P01"),
          Map.entry("in_failed_sql_transaction", "25P02"),
          Map.entry("invalid_sql_statement_name", "26000"),
          Map.entry("triggered_data_change_violation", "27000"),
          Map.entry("invalid_authorization_specification", "28000"),
          Map.entry("sql_routine_exception", "2F000"),
          Map.entry("external_routine_exception", "38000"),
          Map.entry("transaction_rollback", "40000"),
          Map.entry("syntax_error_or_access_rule_violation", "42000"),
          Map.entry("duplicate_schema", "42P06"),
          Map.entry("duplicate_alias", "42712"),
          Map.entry("invalid_foreign_key", "42830"),
          Map.entry("with_check_option_violation", "44000"),
          Map.entry("operator_intervention", "57000"),
          Map.entry("admin_shutdown", "57P01"),
          Map.entry("system_error", "58000"),
          Map.entry("plpgsql_error", "P0000"));

  private Conditions() {}

  /** The SQLSTATE of a name, or the code itself; 42704 for anything else. */
  static String code(String condition) {
    if (condition.matches("[0-9A-Z]{5}")) {
      return condition;
    }
    String code = NAMES.get(condition);
    return code != null
        ? code
        : Arrays.stream(SqlState.values())
            .filter(state -> state.name().equalsIgnoreCase(condition))
            .map(SqlState::code)
            .findFirst()
            .orElseThrow(() ->
                new DatabaseException(
                    SqlState.UNDEFINED_OBJECT,
                    "unrecognized exception condition \"" + condition + "\""));
  }

  /**
   * The state of an error that a routine raises. One that makes the session act, as a lost race
   * does, is not taken over.
   */
  static SqlState state(String code) {
    boolean acts = Stream.of("08", "40", "57", "XX").anyMatch(code::startsWith);
    return Arrays.stream(SqlState.values())
        .filter(state -> !acts && state.code().equals(code))
        .findFirst()
        .orElse(SqlState.RAISE_EXCEPTION);
  }

  /**
   * Whether a handler's condition takes an error. OTHERS leaves a lost race to the session, which
   * may run the statement again.
   */
  static boolean matches(String condition, DatabaseException error) {
    if (condition.equals("others")) {
      return switch (error.state()) {
        case QUERY_CANCELED,
            ASSERT_FAILURE,
            SERIALIZATION_FAILURE,
            DEADLOCK_DETECTED,
            SHUTTING_DOWN ->
            false;
        default -> true;
      };
    }
    String code = code(condition);
    // A schema that exists is a duplicate object here.
    return code.equals(error.code())
        || (code.endsWith("000") && error.code().startsWith(code.substring(0, 2)))
        || (code.equals("42P06") && error.state() == SqlState.DUPLICATE_OBJECT);
  }
}
