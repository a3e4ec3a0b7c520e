/**
 * The logical effects of a commit, with every choice already made, and their form in a log record.
 * Uses {@code codec}, {@code json}, {@code log}, {@code catalog} and {@code batch}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.log.effects;

import org.jspecify.annotations.NullMarked;
