package io.phenixdb.embeddings;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Recognizes the refusals of an embedding server that another request can overcome. */
final class Refusals {
  private static final int BAD_REQUEST = 400;
  private static final int CONTENT_TOO_LARGE = 413;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;

  /**
   * OpenAI's format has no error code for a text beyond the token limit; servers use these words.
   */
  private static final List<String> TOO_LONG =
      List.of("context length", "context size", "input length", "too long", "too large");

  private Refusals() {}

  /** Whether the same request may succeed later. */
  static boolean isBusy(HttpResponse<String> answer) {
    return answer.statusCode() == TOO_MANY_REQUESTS || answer.statusCode() == UNAVAILABLE;
  }

  /** Whether the text has more tokens than the model reads. */
  static boolean isTooLong(HttpResponse<String> answer) {
    if (answer.statusCode() < BAD_REQUEST || isBusy(answer)) {
      return false;
    }
    return answer.statusCode() == CONTENT_TOO_LARGE
        || TOO_LONG.stream().anyMatch(answer.body().toLowerCase(Locale.ROOT)::contains);
  }

  /** The wait that {@code Retry-After} asks for, in seconds or as a date; empty if unreadable. */
  static Optional<Duration> retryAfter(HttpResponse<String> answer, Instant now) {
    String value = answer.headers().firstValue("Retry-After").orElse("").strip();
    try {
      Duration wait =
          value.chars().allMatch(Character::isDigit)
              ? Duration.ofSeconds(Integer.parseInt(value))
              : Duration.between(
                  now, DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from));
      return Optional.of(wait.isNegative() ? Duration.ZERO : wait);
    } catch (NumberFormatException | DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
