package io.phenixdb.executor.command.routine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that PL/pgSQL has for SQLSTATEs. Stateless. */
final class Conditions {
  /** The classes of errors, and the names that are not those of a {@link SqlState}. */
  private static final Map<String, String> NAMES =
      Stream.of(
              """
              successful_completion=00000 warning=01000 no_data=02000 connection_exception=08000 \
              triggered_action_exception=09000 invalid_parameter_value=22023 \
              invalid_argument_for_power_function=2201F sequence_generator_limit_exceeded=2200H \
              array_subscript_error=2202E error_in_assignment=22005 \
              invalid_character_value_for_cast=22018 \
              string_data_length_mismatch=22026 invalid_json_text=22032 restrict_violation=23001 \
              active_sql_transaction=25001 read_only_sql_transaction=25006 \
              no_active_sql_transaction=25P01 in_failed_sql_transaction=25P02 \
              invalid_sql_statement_name=26000 triggered_data_change_violation=27000 \
              invalid_authorization_specification=28000 sql_routine_exception=2F000 \
              external_routine_exception=38000 transaction_rollback=40000 \
              syntax_error_or_access_rule_violation=42000 \
              duplicate_alias=42712 invalid_foreign_key=42830 with_check_option_violation=44000 \
              operator_intervention=57000 admin_shutdown=57P01 system_error=58000 \
              plpgsql_error=P0000\
              """
                  .split(" "))
          .map(pair -> pair.split("=", 2))
          .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

  private static final int CODE_LENGTH = 5;
  private static final Pattern CODE = Pattern.compile("[0-9A-Z]+");

  private static final Map<String, SqlState> STATES_BY_NAME =
      Arrays.stream(SqlState.values())
          .collect(Collectors.toUnmodifiableMap(SqlState::name, state -> state));

  /** Errors of these classes make the session act, as a lost race does. */
  private static final Set<String> ACTING_CLASSES = Set.of("08", "40", "57", "XX");

  private static final Map<String, SqlState> RAISED_BY_CODE =
      Arrays.stream(SqlState.values())
          .filter(state -> !ACTING_CLASSES.contains(state.code().substring(0, 2)))
          .collect(
              Collectors.toUnmodifiableMap(SqlState::code, state -> state, (first, _) -> first));

  private Conditions() {}

  /** The SQLSTATE of a name, or the code itself; 42704 for anything else. */
  static String code(String condition) {
    if (condition.length() == CODE_LENGTH && CODE.matcher(condition).matches()) {
      return condition;
    } else if (NAMES.get(condition) instanceof String code) {
      return code;
    } else if (STATES_BY_NAME.get(condition.toUpperCase(Locale.ROOT)) instanceof SqlState state) {
      return state.code();
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT, "unrecognized exception condition \"" + condition + "\"");
  }

  /**
   * The state of an error that a routine raises. One that makes the session act is not taken over.
   */
  static SqlState state(String code) {
    return RAISED_BY_CODE.getOrDefault(code, SqlState.RAISE_EXCEPTION);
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
    return code.equals(error.code())
        || (code.endsWith("000") && error.code().startsWith(code.substring(0, 2)));
  }
}
