package io.phenixdb.storage.catalog;

/**
 * An order of texts.
 *
 * @param locale an ICU locale; empty for the order of code points
 * @param deterministic whether texts are equal only if their bytes are
 */
public record Collation(QualifiedName name, String locale, boolean deterministic) {
  /** Whether its order differs from that of code points. */
  public boolean isLinguistic() {
    return !locale.isEmpty();
  }
}
