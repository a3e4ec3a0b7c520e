package io.phenixdb.executor.session;

import java.util.List;
import java.util.Map;

/** Verifies the JSON Web Tokens of an issuer other than the database. Thread-safe. */
public interface IdentityProvider {
  /**
   * What a valid token says.
   *
   * @param roles the roles that its holder may log in as
   * @param settings application settings whose values the session cannot change
   */
  record Claims(List<String> roles, Map<String, String> settings, long expiresMillis) {}

  /**
   * Verifies a token.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 28P01 if it is not valid, 08006 if the
   *     provider's keys cannot be fetched
   */
  Claims verify(String token);
}
