package io.phenixdb.storage.tier.encryption;

/**
 * A data key in its stored, wrapped form. Its components are members of ENCRYPTION.json: renaming
 * one changes the format.
 *
 * @param id its number in the database
 * @param masterKey what the master key that has wrapped it is called
 * @param wrapped the data key, sealed by the master key, in the format of its key provider
 */
record WrappedKey(long id, String masterKey, String wrapped) {}
