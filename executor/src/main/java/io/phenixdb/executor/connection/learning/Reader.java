package io.phenixdb.executor.connection.learning;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Who reads, and in which context.
 *
 * @param identity a digest of both, which has a fixed size whatever their names are
 * @param named whether the application has named the context
 */
public record Reader(String identity, boolean named) {
  /**
   * A reader.
   *
   * @param owner the session's user, its role and its custom settings, such as the tenant
   * @param context empty for none
   */
  public static Reader of(List<String> owner, String context) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String part : Stream.concat(owner.stream(), Stream.of(context)).toList()) {
        digest.update((part.length() + ":" + part).getBytes(StandardCharsets.UTF_8));
      }
      return new Reader(
          new String(digest.digest(), StandardCharsets.ISO_8859_1), !context.isEmpty());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
