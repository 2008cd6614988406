/**
 * The data types. Each has a subpackage with its storage, commands and RDB encodings. Start with
 * {@link io.vedette.store.type.Types}, which lists them.
 */
package io.vedette.store.type;
