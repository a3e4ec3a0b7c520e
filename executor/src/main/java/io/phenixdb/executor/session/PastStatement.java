package io.phenixdb.executor.session;

import io.phenixdb.parser.text.SecretMasking;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A statement that was slow or has failed.
 *
 * @param sql its text without secrets
 * @param startedMillis when it began, in milliseconds since the epoch
 * @param elapsedMicros how long it took, its result included
 * @param state the SQLSTATE that it failed with, or null
 * @param message what it failed with, or null
 * @param plan its plan as EXPLAIN shows it, or null where there is none
 */
public record PastStatement(
    long sessionId,
    String user,
    String sql,
    long startedMillis,
    long elapsedMicros,
    @Nullable String state,
    @Nullable String message,
    @Nullable String plan) {
  private static final int MAX_SQL_CHARACTERS = 4_000;
  private static final int MAX_MESSAGE_CHARACTERS = 1_000;
  private static final int MAX_PLAN_CHARACTERS = 8_000;
  private static final String WITHHELD = "the message is withheld: it may quote what is masked";

  /** Errors that name an object and quote nothing else. */
  private static final Set<String> ABOUT_NAMES = Set.of("42501", "42704", "42710", "42P01");

  public PastStatement {
    String shown = SecretMasking.of(sql);
    if (!shown.equals(sql)) {
      // Messages quote tokens and values, and plans show constants.
      boolean aboutNames = state != null && ABOUT_NAMES.contains(state);
      message = message == null || aboutNames ? message : WITHHELD;
      plan = null;
    }
    sql = cut(shown, MAX_SQL_CHARACTERS);
    message = message == null ? null : cut(message, MAX_MESSAGE_CHARACTERS);
    plan = plan == null ? null : cut(plan, MAX_PLAN_CHARACTERS);
  }

  private static String cut(String text, int characters) {
    return text.length() <= characters ? text : text.substring(0, characters) + "...";
  }
}
