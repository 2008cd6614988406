/**
 * The stream type. Entries with ascending IDs are stored in listpack nodes, in the layout of
 * Redis's RDB. Start with {@code StreamValue} and {@code StreamCommands}; for consumer groups, see
 * {@code StreamGroup} and {@code GroupCommands}.
 */
package io.vedette.store.type.stream;
