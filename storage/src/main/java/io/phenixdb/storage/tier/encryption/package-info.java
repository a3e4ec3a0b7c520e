/**
 * Encryption at rest: files, records of the log, objects and entries of the journal are sealed with
 * AES-256-GCM on their way out and opened on their way in. Data keys are stored in the database
 * directory beside their data, wrapped by a master key that is supplied at the opening:
 * docs/formats/encryption.md. Uses {@code file}, {@code json}, {@code log}, {@code tier} and {@code
 * error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.tier.encryption;

import org.jspecify.annotations.NullMarked;
