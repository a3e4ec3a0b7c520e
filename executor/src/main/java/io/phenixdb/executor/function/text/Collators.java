package io.phenixdb.executor.function.text;

import com.github.benmanes.caffeine.cache.LoadingCache;
import com.ibm.icu.text.Collator;
import com.ibm.icu.util.ULocale;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.runtime.memory.Caches;

/** ICU's collators by locale. This class cannot be initialized without ICU. Thread-safe. */
final class Collators {
  private static final int CACHED_LOCALES = 64;
  private static final LoadingCache<String, Collator> CACHE =
      Caches.builder().maximumSize(CACHED_LOCALES).build(Collators::create);

  private Collators() {}

  /** The frozen collator of a language tag, or of ICU's older form with keywords after an @. */
  static Collator of(String locale) {
    return CACHE.get(locale);
  }

  private static Collator create(String locale) {
    try {
      return Collator.getInstance(
              locale.contains("@")
                  ? new ULocale(locale)
                  : ULocale.forLanguageTag(locale.replace('_', '-')))
          .freeze();
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw Errors.invalidArgument("the locale '" + locale + "' is not valid: " + e.getMessage());
    }
  }
}
