/**
 * The list type. A small list is a listpack in its entry, and a large one is a ring of listpack
 * chunks ({@code ListChunks}). Start with {@code ListValue} and {@code ListCommands}.
 */
package io.vedette.store.type.list;
