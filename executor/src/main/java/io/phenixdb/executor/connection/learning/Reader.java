package io.phenixdb.executor.connection.learning;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Who reads, and in which context.
 *
 * @param owner the session's user, its role and its custom settings, such as the tenant
 * @param context the name that the application has given; empty for none
 */
public record Reader(List<String> owner, String context) {
  /** Tells contexts apart in a fixed size, whatever their names and owners are. */
  String digest() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String part : Stream.concat(owner.stream(), Stream.of(context)).toList()) {
        digest.update((part.length() + ":" + part).getBytes(StandardCharsets.UTF_8));
      }
      return new String(digest.digest(), StandardCharsets.ISO_8859_1);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
