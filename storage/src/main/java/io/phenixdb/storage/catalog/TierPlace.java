package io.phenixdb.storage.catalog;

import java.util.Locale;

/**
 * One of the three built-in tiers, or a user-defined tier, which is a part of COLD.
 *
 * @param own name and id of the {@link TierDefinition}, or empty
 */
public record TierPlace(Tier tier, String own) {
  /** The prefix of the objects of user-defined tiers in the COLD store. */
  public static final String FOLDER = "places/";

  /** Stands in no name of a tier. */
  static final char BEFORE_ID = '-';

  public TierPlace {
    if (!own.isEmpty() && tier != Tier.COLD) {
      throw new IllegalArgumentException(own + " in " + tier);
    }
  }

  /** One of the three. */
  public static TierPlace of(Tier tier) {
    return new TierPlace(tier, "");
  }

  /** The place of an object of a tier's store. */
  public static TierPlace of(Tier tier, String object) {
    boolean own = tier == Tier.COLD && object.startsWith(FOLDER);
    return own
        ? new TierPlace(
            tier, object.substring(FOLDER.length(), object.indexOf('/', FOLDER.length())))
        : of(tier);
  }

  /** What the names of its objects begin with in the store of its tier. */
  public String prefix() {
    return own.isEmpty() ? "" : FOLDER + own + "/";
  }

  /** What users call it. */
  public String name() {
    return own.isEmpty()
        ? tier.name()
        : own.substring(0, own.indexOf(BEFORE_ID)).toUpperCase(Locale.ROOT);
  }
}
